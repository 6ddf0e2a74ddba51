import Compression
import EngineAPI

/// A ZIP archive held in memory.
///
///     entry │ entry │ … │ central directory: one record per entry │ end record: directory offset
///
/// **Source:** PKWARE, APPNOTE.TXT 6.3. Split archives and encrypted entries are not supported.
struct ZipArchive {
  struct Entry {
    var name: String
    var method: Int
    var checksum: UInt32
    var compressedSizeBytes: Int
    var headerOffset: Int
    var isEncrypted: Bool
  }

  private static let endSizeBytes = 22
  private static let commentSizeBytesMax = 65_535

  private let bytes: [UInt8]
  let budget: StatementBudget
  private(set) var entries: [Entry] = []

  init(_ bytes: [UInt8], _ budget: StatementBudget) throws(EngineError) {
    self.bytes = bytes
    self.budget = budget
    var end = bytes.count - Self.endSizeBytes
    let last = max(0, end - Self.commentSizeBytesMax)
    while end >= last, number(end, 4) != 0x0605_4B50 { end -= 1 }
    guard end >= last, end >= 0 else { throw Self.damaged() }
    var position = number(end + 16, 4)
    for _ in 0..<number(end + 10, 2) {
      guard number(position, 4) == 0x0201_4B50,
        position + 46 + number(position + 28, 2) <= bytes.count
      else { throw Self.damaged() }
      entries.append(entry(at: position))
      position +=
        46 + number(position + 28, 2) + number(position + 30, 2) + number(position + 32, 2)
    }
  }

  private static func damaged() -> EngineError {
    .file("it is damaged: its ZIP directory is missing")
  }

  private func entry(at position: Int) -> Entry {
    let nameEnd = position + 46 + number(position + 28, 2)
    var entry = Entry(
      name: String(decoding: bytes[(position + 46)..<nameEnd], as: UTF8.self),
      method: number(position + 10, 2), checksum: UInt32(number(position + 16, 4)),
      compressedSizeBytes: number(position + 20, 4), headerOffset: number(position + 42, 4),
      isEncrypted: number(position + 8, 2) & 1 == 1)
    // Sizes over 32 bits are stored in a fixed order in the ZIP64 extra field, whose ID is 1.
    var field = nameEnd
    let fieldsEnd = min(bytes.count, nameEnd + number(position + 30, 2))
    while field + 4 <= fieldsEnd {
      if number(field, 2) == 1 {
        var value = field + 4
        if number(position + 24, 4) == 0xFFFF_FFFF { value += 8 }
        if entry.compressedSizeBytes == 0xFFFF_FFFF {
          entry.compressedSizeBytes = number(value, 8)
          value += 8
        }
        if entry.headerOffset == 0xFFFF_FFFF { entry.headerOffset = number(value, 8) }
      }
      field += 4 + number(field + 2, 2)
    }
    return entry
  }

  /// Reads a little-endian integer of `size` bytes; -1 if it is out of bounds.
  private func number(_ position: Int, _ size: Int) -> Int {
    guard position >= 0, position <= bytes.count - size else { return -1 }
    var value: UInt64 = 0
    for offset in (0..<size).reversed() { value = value << 8 | UInt64(bytes[position + offset]) }
    return Int(truncatingIfNeeded: value)
  }

  /// The archive's file if it has exactly one, apart from folders and the metadata of macOS.
  var onlyFile: Entry? {
    let files = entries.filter { !$0.name.hasSuffix("/") && !$0.name.hasPrefix("__MACOSX/") }
    return files.count == 1 ? files[0] : nil
  }

  /// The decompressed contents of an entry.
  func open(_ entry: Entry) throws(EngineError) -> any InputSource {
    guard !entry.isEncrypted else { throw .file("it is encrypted; save it without a password") }
    let header = entry.headerOffset
    guard number(header, 4) == 0x0403_4B50 else { throw Self.damaged() }
    let start = header + 30 + number(header + 26, 2) + number(header + 28, 2)
    guard entry.compressedSizeBytes >= 0, start <= bytes.count,
      entry.compressedSizeBytes <= bytes.count - start
    else { throw Self.damaged() }
    try budget.checkLimits(taking: entry.compressedSizeBytes)
    let packed = bytes[start..<(start + entry.compressedSizeBytes)]
    switch entry.method {
    case 0: return MemoryInput(Array(packed))
    case 8:
      return DecompressingInput(
        MemoryInput(Array(packed)), .deflate, checksum: entry.checksum, budget: budget
      ) { .file("its entry \(entry.name) \($0)") }
    default: throw .file("it uses the unsupported ZIP compression method \(entry.method)")
    }
  }
}
