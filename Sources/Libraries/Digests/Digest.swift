/// A cryptographic hash function, with the HMAC and PBKDF2 constructions over it.
///
/// All six are Merkle–Damgård hashes: the message is padded to whole blocks, and a compression
/// function mixes each block into a state of up to eight words. They need no OpenSSL, so SQL
/// functions, script names and logins work in every build.
///
/// **Source:** RFC 1321 (MD5); FIPS 180-4 (SHA-1 and SHA-2); RFC 2104 (HMAC); RFC 8018 (PBKDF2).
public enum Digest: String, Sendable, CaseIterable {
  case md5, sha1, sha224, sha256, sha384, sha512

  /// Eight words. The hashes with 32-bit words use the lower halves.
  typealias State = UnsafeMutablePointer<UInt64>

  private var sizeBytes: Int {
    switch self {
    case .md5: 16
    case .sha1: 20
    case .sha224: 28
    case .sha256: 32
    case .sha384: 48
    case .sha512: 64
    }
  }

  private var blockSizeBytes: Int { sizeBytes > 32 ? 128 : 64 }

  /// The hash of a message.
  public func hash(_ message: [UInt8]) -> [UInt8] { message.withUnsafeBytes { hash(bytes: $0) } }

  /// The hash of a message that is not in an array.
  public func hash(bytes message: UnsafeRawBufferPointer) -> [UInt8] {
    withUnsafeTemporaryAllocation(of: UInt64.self, capacity: 8) { words in
      guard let state = words.baseAddress else { return [] }
      initialize(state)
      var result = [UInt8](repeating: 0, count: sizeBytes)
      result.withUnsafeMutableBytes { finish(state, with: message, afterBytes: 0, into: $0) }
      return result
    }
  }

  /// The message authentication code of a message under a key.
  public func hmac(_ message: [UInt8], key: [UInt8]) -> [UInt8] {
    hash(pad(key, 0x5C) + hash(pad(key, 0x36) + message))
  }

  /// The first block of the key that PBKDF2 derives from a password, which is all that SCRAM uses.
  public func pbkdf2(_ password: [UInt8], salt: [UInt8], rounds: Int) -> [UInt8] {
    var key = hmac(salt + [0, 0, 0, 1], key: password)
    var last = key
    // Every round uses the same HMAC key, so the states after its two pads are computed once.
    let state = State.allocate(capacity: 3 * 8)
    defer { state.deallocate() }
    let (inner, outer) = (state + 8, state + 16)
    for (padded, byte) in [(inner, UInt8(0x36)), (outer, 0x5C)] {
      initialize(padded)
      pad(password, byte).withUnsafeBytes { compress($0, into: padded) }
    }
    last.withUnsafeMutableBytes { last in
      for _ in 1..<max(1, rounds) {
        state.update(from: inner, count: 8)
        finish(state, with: UnsafeRawBufferPointer(last), afterBytes: blockSizeBytes, into: last)
        state.update(from: outer, count: 8)
        finish(state, with: UnsafeRawBufferPointer(last), afterBytes: blockSizeBytes, into: last)
        for index in 0..<last.count { key[index] ^= last[index] }
      }
    }
    return key
  }

  private func pad(_ key: [UInt8], _ byte: UInt8) -> [UInt8] {
    let key = key.count > blockSizeBytes ? hash(key) : key
    return key.map { $0 ^ byte } + repeatElement(byte, count: blockSizeBytes - key.count)
  }

  private func initialize(_ state: State) {
    for index in 0..<8 {
      state[index] =
        switch self {
        case .md5, .sha1: MD5.initialState[index]
        case .sha224: SHA2.initialState384[index] & 0xFFFF_FFFF
        case .sha256: SHA2.initialState512[index] >> 32
        case .sha384: SHA2.initialState384[index]
        case .sha512: SHA2.initialState512[index]
        }
    }
  }

  /// Mixes the whole blocks of some bytes into the state.
  private func compress(_ bytes: UnsafeRawBufferPointer, into state: State) {
    guard let start = bytes.baseAddress else { return }
    for index in 0..<bytes.count / blockSizeBytes {
      let block = start + index * blockSizeBytes
      switch self {
      case .md5: MD5.compress(block, into: state)
      case .sha1: SHA1.compress(block, into: state)
      case .sha224, .sha256: SHA2.compress32(block, into: state)
      case .sha384, .sha512: SHA2.compress64(block, into: state)
      }
    }
  }

  /// Hashes the rest of a message, with its padding and length. `result` may overlap the message.
  private func finish(
    _ state: State, with message: UnsafeRawBufferPointer, afterBytes prefixSize: Int,
    into result: UnsafeMutableRawBufferPointer
  ) {
    compress(message, into: state)
    let rest = UnsafeRawBufferPointer(rebasing: message.suffix(message.count % blockSizeBytes))
    let size = blockSizeBytes * (rest.count < blockSizeBytes - blockSizeBytes / 8 ? 1 : 2)
    let bitCount = UInt64(prefixSize + message.count) * 8
    withUnsafeTemporaryAllocation(byteCount: 256, alignment: 8) { tail in
      tail.initializeMemory(as: UInt8.self, repeating: 0)
      tail.copyMemory(from: rest)
      tail[rest.count] = 0x80
      let length = self == .md5 ? bitCount.littleEndian : bitCount.bigEndian
      tail.storeBytes(of: length, toByteOffset: size - 8, as: UInt64.self)
      compress(UnsafeRawBufferPointer(rebasing: tail[..<size]), into: state)
    }
    for index in 0..<sizeBytes / 4 {
      let isWide = blockSizeBytes == 128
      let half = isWide ? state[index / 2] >> (index % 2 == 0 ? 32 : 0) : state[index]
      let word = UInt32(truncatingIfNeeded: half)
      result.storeBytes(
        of: self == .md5 ? word.littleEndian : word.bigEndian, toByteOffset: index * 4,
        as: UInt32.self)
    }
  }
}
