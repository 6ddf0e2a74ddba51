import Digests
import EngineAPI
import Synchronization

/// Maps cancel keys to statements, for protocols that send a cancel request on a separate
/// connection. The I/O thread uses it while the engine thread runs the statement.
///
/// **Source:** PostgreSQL 15, manual, "Canceling Requests in Progress".
public final class Cancellations: Sendable {
  private struct State {
    /// Keyed by the eight bytes that the client received: its process ID and a secret.
    var holders: [[UInt8]: (InterruptFlag.Holder, client: Int)] = [:]
    /// Clients whose statement was not running when the cancel request arrived. It may be blocked
    /// instead.
    var missed: [Int] = []
  }

  private let secret: UInt64
  /// Separate from ``secret``, which the keys that clients are given could reveal.
  private let nonceSecret: UInt128
  package let offersTLS: Bool
  private let state = Mutex(State())

  init(secret: UInt64, nonceSecret: UInt128 = 0, offersTLS: Bool = false) {
    (self.secret, self.nonceSecret, self.offersTLS) = (secret, nonceSecret, offersTLS)
  }

  /// Registers a client's session for cancellation.
  /// - Returns: the cancel key that identifies it.
  package func add(_ holder: InterruptFlag.Holder, process: Int32, client: Int) -> [UInt8] {
    let hash = StableHash.hash("\(process).\(client)", seed: secret)
    let key = BigEndian.bytes(process) + BigEndian.bytes(UInt32(truncatingIfNeeded: hash))
    state.withLock { $0.holders[key] = (holder, client) }
    return key
  }

  /// 32 bytes for a client's login, which are different for every client and cannot be predicted.
  package func nonce(for client: Int) -> [UInt8] {
    Digest.sha256.hash(Array("\(nonceSecret) \(client)".utf8))
  }

  /// Points a client's key to its new session.
  package func replace(_ holder: InterruptFlag.Holder, forKey key: [UInt8]) {
    state.withLock { $0.holders[key]?.0 = holder }
  }

  package func remove(key: [UInt8]) { state.withLock { $0.holders[key] = nil } }

  /// Clients that requested a cancellation while their statement was not running.
  func takeMissed() -> [Int] {
    state.withLock { state in
      defer { state.missed = [] }
      return state.missed
    }
  }

  /// Interrupts the statement that a key identifies. An unknown key is ignored.
  package func cancel(key: [UInt8]) {
    state.withLock { state in
      guard let (holder, client) = state.holders[key], !holder.set() else { return }
      state.missed.append(client)
    }
  }

  /// Offers the first bytes of a connection to each service that can handle them without an engine.
  /// - Returns: the result of the first ``Service/EarlyHandler`` that recognizes them.
  public func handleEarly(at bytes: [UInt8], for services: [Service]) -> [UInt8]? {
    for service in services {
      if let response = service.handleEarly?(bytes, self) { return response }
    }
    return nil
  }
}
