/// An open-addressing hash table of keywords. The lexer computes the hash while it scans a word.
struct KeywordTable: Sendable {
  /// A power of two, about four times the number of keywords.
  static let slotCount = 2048
  /// No keyword is longer than this.
  static let lengthMax = 17

  static let shared = KeywordTable()

  /// The raw value of the keyword in each slot; 0 for an empty slot.
  private var slots: [UInt16]
  /// The offset of each keyword's spelling in ``bytes``, plus a final end offset.
  private var starts: [Int]
  private var bytes: [UInt8]
  /// Whether each keyword needs AS as a column label, indexed by raw value.
  private(set) var needsAs: [Bool]

  init() {
    slots = [UInt16](repeating: 0, count: Self.slotCount)
    starts = [0, 0]
    bytes = []
    let words = Array(Keyword.spellings.utf8).split { $0 == UInt8(ascii: " ") || $0 == 10 }
    for (index, word) in words.enumerated() {
      var hash: UInt32 = 0
      for byte in word { hash = Self.mix(hash, byte) }
      var slot = Int(hash) & (Self.slotCount - 1)
      while slots[slot] != 0 { slot = (slot + 1) & (Self.slotCount - 1) }
      slots[slot] = UInt16(index + 1)
      bytes.append(contentsOf: word)
      starts.append(bytes.count)
    }
    needsAs = [Bool](repeating: false, count: words.count + 1)
    for keyword in Keyword.labelsWithAs { needsAs[Int(keyword.rawValue)] = true }
  }

  /// Adds one lowercase byte to the hash.
  @inline(__always)
  static func mix(_ hash: UInt32, _ byte: UInt8) -> UInt32 {
    (hash &* 33) ^ (hash >> 15) ^ UInt32(byte)
  }

  /// Looks up a word, ignoring case.
  /// - Parameter hash: the result of ``mix(_:_:)`` over the lowercase word.
  func find(_ word: UnsafeBufferPointer<UInt8>, hash: UInt32) -> Keyword {
    guard word.count <= Self.lengthMax else { return .notKeyword }
    var slot = Int(hash) & (Self.slotCount - 1)
    while true {
      let candidate = Int(slots[slot])
      if candidate == 0 { return .notKeyword }
      if spells(candidate, word) {
        return Keyword(rawValue: UInt16(candidate)) ?? .notKeyword
      }
      slot = (slot + 1) & (Self.slotCount - 1)
    }
  }

  func spelling(of keyword: Keyword) -> String {
    let index = Int(keyword.rawValue)
    return String(decoding: bytes[starts[index]..<starts[index + 1]], as: UTF8.self)
  }

  private func spells(_ candidate: Int, _ word: UnsafeBufferPointer<UInt8>) -> Bool {
    let start = starts[candidate]
    guard starts[candidate + 1] - start == word.count else { return false }
    for index in 0..<word.count where lowered(word[index]) != bytes[start + index] {
      return false
    }
    return true
  }
}

/// Converts an ASCII letter to lowercase, and leaves other bytes unchanged.
@inline(__always)
func lowered(_ byte: UInt8) -> UInt8 {
  byte &- 65 < 26 ? byte | 0x20 : byte
}

extension Keyword {
  public var category: Category {
    if rawValue < Keyword.between.rawValue { return .unreserved }
    if rawValue < Keyword.authorization.rawValue { return .columnName }
    if rawValue < Keyword.all.rawValue { return .typeOrFunctionName }
    return .reserved
  }

  /// All keywords, ordered by category.
  public static var every: [Keyword] {
    (1..<UInt16(KeywordTable.shared.needsAs.count)).compactMap(Keyword.init(rawValue:))
  }

  /// Whether the keyword needs AS to be used as a column label.
  public var needsAs: Bool { KeywordTable.shared.needsAs[Int(rawValue)] }

  /// The keyword's text in lowercase.
  public var spelling: String { KeywordTable.shared.spelling(of: self) }

  /// Looks up a keyword, ignoring case; nil if the word is not a keyword.
  public static func named(_ word: String) -> Keyword? {
    let bytes = Array(word.utf8)
    var hash: UInt32 = 0
    for byte in bytes { hash = KeywordTable.mix(hash, lowered(byte)) }
    let found = bytes.withUnsafeBufferPointer { KeywordTable.shared.find($0, hash: hash) }
    return found == .notKeyword ? nil : found
  }

  /// Whether the keyword must be quoted to be valid as any kind of identifier.
  var needsQuotes: Bool { category != .unreserved }
}
