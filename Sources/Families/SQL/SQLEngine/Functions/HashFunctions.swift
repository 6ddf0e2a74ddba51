/// PostgreSQL's hash functions. Applications use `hashtext` to derive the keys of advisory locks
/// and shards, so the results must equal PostgreSQL's on a little-endian machine.
///
/// **Source:** Bob Jenkins, lookup3 (2006), with PostgreSQL's initial state and its treatment of
/// the last block.
enum HashFunctions {
  static let functions: [FunctionDefinition] =
    hashes("text") { $0.bytes } + hashes("name") { $0.bytes }
    + ["int2", "int4", "oid"].flatMap { hashes($0) { bytes(of: $0.integer) } }
    + hashes("int8") { value in
      // Equal integers of different widths have equal hashes.
      let high = value.integer >> 32
      return bytes(of: value.integer ^ (value.integer >= 0 ? high : ~high))
    }

  private static func hashes(_ type: String, _ bytes: @escaping @Sendable (SQLValue) -> [UInt8])
    -> [FunctionDefinition]
  {
    [
      function("hash\(type)(\(type)) int4") { a, _ in
        .int(Int64(Int32(truncatingIfNeeded: Lookup3.hash(bytes(a[0]), seed: 0))))
      },
      function("hash\(type)extended(\(type), int8) int8") { a, _ in
        .int(Int64(bitPattern: Lookup3.hash(bytes(a[0]), seed: UInt64(bitPattern: a[1].integer))))
      },
    ]
  }

  /// The low 32 bits of `number`, as little-endian bytes.
  private static func bytes(of number: Int64) -> [UInt8] {
    (0..<4).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
  }
}

struct Lookup3 {
  private var a: UInt32
  private var b: UInt32
  private var c: UInt32

  static func hash(_ bytes: [UInt8], seed: UInt64) -> UInt64 {
    let start = 0x9E37_79B9 &+ UInt32(truncatingIfNeeded: bytes.count) &+ 3_923_095
    var state = Lookup3(a: start, b: start, c: start)
    if seed != 0 {
      state.add(UInt32(seed >> 32), UInt32(truncatingIfNeeded: seed), 0)
      state.mix()
    }
    func word(at offset: Int) -> UInt32 {
      bytes.dropFirst(offset).prefix(4).reversed().reduce(0) { $0 << 8 | UInt32($1) }
    }
    let tail = bytes.count / 12 * 12
    for offset in stride(from: 0, to: tail, by: 12) {
      state.add(word(at: offset), word(at: offset + 4), word(at: offset + 8))
      state.mix()
    }
    state.add(word(at: tail), word(at: tail + 4), word(at: tail + 8) << 8)
    state.finish()
    return UInt64(state.b) << 32 | UInt64(state.c)
  }

  private mutating func add(_ x: UInt32, _ y: UInt32, _ z: UInt32) {
    (a, b, c) = (a &+ x, b &+ y, c &+ z)
  }

  /// The lookup3 mixing rounds. Each step updates one word and then rotates the roles of the three
  /// words.
  private mutating func mix() {
    for count: UInt32 in [4, 6, 8, 16, 19, 4] {
      (a, b, c) = (b, c &+ b, (a &- c) ^ Self.rotated(c, count))
    }
  }

  private mutating func finish() {
    var (changed, next, last) = (c, a, b)
    for count: UInt32 in [14, 11, 25, 16, 4, 14, 24] {
      (changed, next, last) = (next, last, (changed ^ last) &- Self.rotated(last, count))
    }
    (a, b, c) = (changed, next, last)
  }

  private static func rotated(_ word: UInt32, _ count: UInt32) -> UInt32 {
    word << count | word >> (32 - count)
  }
}
