import KeyValueEngine
import Simulation

/// The causal contexts of the conflicts that one session has seen. Dynamo returns a context with a
/// read, and the client passes it to its next write. Redis commands have no argument for it, so the
/// session stores it.
final class SiblingContexts {
  private struct Context {
    var clock = VersionVector()
    /// The session's last write, if siblings remained after it.
    var lastWrite: Dot?
  }

  private var contexts: [KeyAddress: Context] = [:]

  /// Records that the session has read a key's value, or all of its siblings.
  func noteRead(of state: KeyState, at address: KeyAddress, isConflict: Bool) {
    contexts[address] = isConflict ? Context(clock: state.clock) : nil
  }

  /// A write that descends from every version that was read.
  static func replacing(_ state: KeyState, with value: EncodedValue?) -> KeyUpdate {
    KeyUpdate(
      base: KeyState(clock: state.clock), additions: value.map { [.value($0)] } ?? [],
      history: state.clock)
  }

  /// A blind write. In a conflict, it replaces only the siblings that the session has seen.
  func overwriting(
    _ state: KeyState, at address: KeyAddress, with value: EncodedValue?, isConflict: Bool
  ) -> KeyUpdate {
    guard let context = contexts[address] ?? (isConflict ? Context() : nil) else {
      return Self.replacing(state, with: value)
    }
    var update = Self.replacing(KeyState(clock: context.clock), with: value)
    update.base = state.joined(with: update.base)
    update.base.versions.removeAll { $0.dot == context.lastWrite }
    return update
  }

  /// - Parameter state: the leader's state after the write.
  func noteWrite(by leader: Int, resultingIn state: KeyState, at address: KeyAddress, now: Int64) {
    guard state.siblings(at: now).count > 1 else { return contexts[address] = nil }
    contexts[address, default: Context()].lastWrite =
      state.versions.map(\.dot).filter { $0.node == leader }.max { $0.counter < $1.counter }
  }
}
