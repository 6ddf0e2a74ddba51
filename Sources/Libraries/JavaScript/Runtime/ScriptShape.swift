import EngineAPI

/// A script without its data: `db.a.find({n: 5})` and `db.a.find({n: 6})` have the same shape.
///
///     db.a.find({n: 5})       ─►   db.a.find(¤)       and   {n: 5}
///     db.a.find({n: i + 5})   ─►   db.a.find({n: i + ¤})   and   5
///
/// So a script that differs from an earlier one in its data alone need not be compiled.
final class ScriptShape {
  /// What stands for itself.
  enum Data {
    /// An object or array that is data alone.
    case object(any DeferredProperties)
    case number(Double)
  }

  struct Literal {
    let data: Data
    let range: Range<Int>
  }

  /// Longer shapes are programs, which seldom come twice.
  private static let sizeBytesMax = 512
  /// Longer numbers are not exact.
  private static let digitCountMax = 15
  /// Stands for data. No text has it, as UTF-8 doesn't.
  private static let mark: UInt8 = 0xFF

  /// What tells shapes apart.
  private(set) var bytes: [UInt8] = []
  private(set) var literals: [Literal] = []
  /// Where brackets begin that have more than data in them.
  private var vainStarts: [Int] = []
  /// All of the text was looked at.
  private(set) var isWhole = false

  init(_ text: UnsafeBufferPointer<UInt8>, _ reader: any LiteralReader) {
    bytes.reserveCapacity(min(text.count, Self.sizeBytesMax))
    var offset = 0
    var vainSizeBytes = 0
    while offset < text.count, bytes.count < Self.sizeBytesMax {
      let byte = text[offset]
      switch byte {
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        let start = offset
        if let data = reader.read(text, at: &offset) {
          literals.append(Literal(data: .object(data), range: start..<offset))
          bytes.append(Self.mark)
        } else {
          vainStarts.append(start)
          vainSizeBytes += offset - start
          // What fails within brackets fails again within each pair of them.
          if vainSizeBytes > 2 * Self.sizeBytesMax { return }
          offset = start + 1
        }
        bytes.append(byte)
      case UInt8(ascii: "\""), UInt8(ascii: "'"):
        let start = offset
        offset += 1
        while offset < text.count, text[offset] != byte {
          offset += text[offset] == UInt8(ascii: "\\") ? 2 : 1
        }
        offset += 1
        guard offset <= text.count else { return }
        bytes.append(contentsOf: text[start..<offset])
      case UInt8(ascii: "0")...UInt8(ascii: "9"):
        if let (number, end) = Self.number(in: text, at: offset) {
          literals.append(Literal(data: .number(number), range: offset..<end))
          bytes.append(Self.mark)
          bytes.append(UInt8(ascii: "0"))
          offset = end
        } else {
          bytes.append(byte)
          offset += 1
        }
      // Comments, regular expressions and templates may have brackets that are none.
      case UInt8(ascii: "/"), UInt8(ascii: "`"), Self.mark: return
      default:
        bytes.append(byte)
        offset += 1
      }
    }
    isWhole = offset == text.count
  }

  /// A number of decimal digits that is no part of a name or of anything else.
  private static func number(in text: UnsafeBufferPointer<UInt8>, at start: Int)
    -> (number: Double, end: Int)?
  {
    func isPart(_ byte: UInt8) -> Bool {
      ScriptLexer.isNamePart(byte) || byte == UInt8(ascii: ".") || byte == UInt8(ascii: "\\")
    }
    if start > 0, isPart(text[start - 1]) { return nil }
    var (end, mantissa, scale) = (start, UInt64(0), UInt64(1))
    func readDigits() {
      while end < text.count, ASCII.isDigit(text[end]), end - start <= digitCountMax {
        mantissa = mantissa * 10 + UInt64(text[end] - 0x30)
        end += 1
      }
    }
    readDigits()
    // `010` is eight.
    if end - start > 1, text[start] == 0x30 { return nil }
    if end + 1 < text.count, text[end] == UInt8(ascii: "."), ASCII.isDigit(text[end + 1]) {
      end += 1
      let first = end
      readDigits()
      for _ in first..<end { scale *= 10 }
    }
    guard end - start <= digitCountMax, end == text.count || !isPart(text[end]) else { return nil }
    return (Double(mantissa) / Double(scale), end)
  }

  var dataRanges: [Range<Int>] { literals.map(\.range) }

  /// The object or array at a place, if it is data.
  func object(at offset: Int) -> (data: any DeferredProperties, end: Int)? {
    for literal in literals where literal.range.lowerBound == offset {
      if case .object(let data) = literal.data { return (data, literal.range.upperBound) }
    }
    return nil
  }

  /// Whether brackets at a place are known to have more than data in them.
  func isVain(at offset: Int) -> Bool { vainStarts.contains(offset) }
}

/// A script that is ready to run with data of its shape.
struct CompiledScript {
  let run: FunctionCode.Execution
  let slotCount: Int
  /// The text that it was made of, and where its data stood there.
  let textNumber: Int32
  let dataRanges: [Range<Int>]
}

/// A compiled script that runs for another text of its shape.
struct ScriptReuse {
  let script: CompiledScript
  let textNumber: Int32
  /// Where the data stands in this text.
  let dataRanges: [Range<Int>]

  /// Where a place of the script's own text lies in this one.
  func offset(of offset: Int) -> Int {
    guard let index = script.dataRanges.lastIndex(where: { $0.lowerBound <= offset }) else {
      return offset
    }
    let (old, new) = (script.dataRanges[index], dataRanges[index])
    return offset < old.upperBound ? new.lowerBound : offset - old.upperBound + new.upperBound
  }
}
