/// PBKDF2 with HMAC-SHA-256, for one block of output.
///
/// Every round hashes 32 bytes under the same key. So the states after the padded key are computed
/// once, and a round costs two compressions and no allocation.
///
/// **Source:** RFC 8018, 5.2; FIPS 180-4, 6.2.2.
enum PBKDF2 {
  private typealias Words = UnsafeMutablePointer<UInt32>

  static func key(from password: [UInt8], salt: [UInt8], rounds: Int) -> [UInt8] {
    // Round constants, message schedule, inner and outer state, and the last digest.
    let memory = Words.allocate(capacity: 64 + 64 + 3 * 8)
    defer { memory.deallocate() }
    memory.initialize(repeating: 0, count: 64 + 64 + 3 * 8)
    let (schedule, inner, outer, digest) = (memory + 64, memory + 128, memory + 136, memory + 144)
    for index in 0..<64 { memory[index] = UInt32(Digests.roundConstants[index] >> 32) }
    var block = password.count > 64 ? Digests.sha256(password) : password
    block += [UInt8](repeating: 0, count: 64 - block.count)
    for (state, pad) in [(inner, UInt8(0x36)), (outer, 0x5C)] {
      state.update(from: Digests.sha256InitialState, count: 8)
      schedule.update(from: words(of: block.map { $0 ^ pad }), count: 16)
      compress(schedule, from: state, into: state, constants: memory)
    }
    var key = words(of: authenticate(salt + [0, 0, 0, 1], key: password))
    digest.update(from: key, count: 8)
    // The padding of a message of 96 bytes.
    (schedule + 8).update(from: [0x8000_0000, 0, 0, 0, 0, 0, 0, 96 * 8], count: 8)
    for _ in 1..<max(1, rounds) {
      schedule.update(from: digest, count: 8)
      compress(schedule, from: inner, into: schedule, constants: memory)
      compress(schedule, from: outer, into: digest, constants: memory)
      for index in 0..<8 { key[index] ^= digest[index] }
    }
    return key.flatMap { word in [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: word >> $0) } }
  }

  /// HMAC-SHA-256.
  static func authenticate(_ message: [UInt8], key: [UInt8]) -> [UInt8] {
    Digests.authenticate(message, key: key, Digests.sha256, blockSizeBytes: 64)
  }

  private static func words(of bytes: [UInt8]) -> [UInt32] {
    stride(from: 0, to: bytes.count, by: 4).map { start in
      bytes[start..<start + 4].reduce(0) { $0 << 8 | UInt32($1) }
    }
  }

  /// Mixes the first 16 words of `schedule` into a state. `result` may be either of them.
  private static func compress(
    _ schedule: Words, from state: Words, into result: Words, constants: Words
  ) {
    var (a, b, c, d) = (state[0], state[1], state[2], state[3])
    var (e, f, g, h) = (state[4], state[5], state[6], state[7])
    var index = 0
    while index < 64 {
      if index >= 16 {
        let (early, late) = (schedule[index - 15], schedule[index - 2])
        let first = rotated(early, 7) ^ rotated(early, 18) ^ (early &>> 3)
        let second = rotated(late, 17) ^ rotated(late, 19) ^ (late &>> 10)
        schedule[index] = schedule[index - 16] &+ first &+ schedule[index - 7] &+ second
      }
      let choice = (e & f) ^ (~e & g)
      let majority = (a & b) ^ (a & c) ^ (b & c)
      let sum = rotated(e, 6) ^ rotated(e, 11) ^ rotated(e, 25)
      let first = h &+ sum &+ choice &+ constants[index] &+ schedule[index]
      let second = (rotated(a, 2) ^ rotated(a, 13) ^ rotated(a, 22)) &+ majority
      (h, g, f, e) = (g, f, e, d &+ first)
      (d, c, b, a) = (c, b, a, first &+ second)
      index += 1
    }
    (result[0], result[1]) = (state[0] &+ a, state[1] &+ b)
    (result[2], result[3]) = (state[2] &+ c, state[3] &+ d)
    (result[4], result[5]) = (state[4] &+ e, state[5] &+ f)
    (result[6], result[7]) = (state[6] &+ g, state[7] &+ h)
  }

  private static func rotated(_ word: UInt32, _ count: UInt32) -> UInt32 {
    (word &>> count) | (word &<< (32 &- count))
  }
}
