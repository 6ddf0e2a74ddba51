import EngineAPI

/// A script with its literals factored out: `db.a.find({n: 5})` and `db.a.find({n: 6})` have the
/// same shape.
///
///     db.a.find({n: 5})       ─►   db.a.find(¤)       and   {n: 5}
///     db.a.find({n: i + 5})   ─►   db.a.find({n: i + ¤})   and   5
///
/// A script that differs from an earlier one only in its literals can reuse the compiled code.
final class ScriptShape {
  /// The value of a parameterized literal.
  enum Data {
    /// A constant object or array literal.
    case object(any DeferredProperties)
    case number(Double)
  }

  struct Literal {
    let data: Data
    let range: Range<Int>
  }

  /// The maximum size of a cached shape. Longer scripts are rarely repeated.
  private static let sizeBytesMax = 512
  /// The maximum number of digits that a `Double` represents exactly.
  private static let digitCountMax = 15
  /// The placeholder for a literal. This byte never occurs in valid UTF-8.
  private static let placeholder: UInt8 = 0xFF

  /// The script's text with placeholders for its literals, used as the cache key.
  private(set) var bytes: [UInt8] = []
  private(set) var literals: [Literal] = []
  /// The offsets of opening brackets whose contents are not constant.
  private var nonConstantStarts: [Int] = []
  /// Whether the whole text was scanned. Only then can the shape be used as a cache key.
  private(set) var isComplete = false

  init(_ text: UnsafeBufferPointer<UInt8>, _ reader: any LiteralReader) {
    bytes.reserveCapacity(min(text.count, Self.sizeBytesMax))
    var offset = 0
    var wastedSizeBytes = 0
    while offset < text.count, bytes.count < Self.sizeBytesMax {
      let byte = text[offset]
      switch byte {
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        let start = offset
        if let data = reader.read(text, at: &offset) {
          literals.append(Literal(data: .object(data), range: start..<offset))
          bytes.append(Self.placeholder)
        } else {
          nonConstantStarts.append(start)
          wastedSizeBytes += offset - start
          // Nested brackets are rescanned after a failure, so bound the wasted work.
          if wastedSizeBytes > 2 * Self.sizeBytesMax { return }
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
          bytes.append(Self.placeholder)
          bytes.append(UInt8(ascii: "0"))
          offset = end
        } else {
          bytes.append(byte)
          offset += 1
        }
      // Give up: comments, regular expressions and templates may contain brackets that are not
      // syntax.
      case UInt8(ascii: "/"), UInt8(ascii: "`"), Self.placeholder: return
      default:
        bytes.append(byte)
        offset += 1
      }
    }
    isComplete = offset == text.count
  }

  /// Scans a plain decimal number that is not part of an identifier or another token.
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
    // Reject a leading zero, which may mean octal: `010` is eight.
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

  var literalRanges: [Range<Int>] { literals.map(\.range) }

  /// The constant object or array literal at an offset, if there is one.
  func object(at offset: Int) -> (data: any DeferredProperties, end: Int)? {
    for literal in literals where literal.range.lowerBound == offset {
      if case .object(let data) = literal.data { return (data, literal.range.upperBound) }
    }
    return nil
  }

  /// Whether the brackets at an offset are known not to hold a constant literal.
  func isNonConstant(at offset: Int) -> Bool { nonConstantStarts.contains(offset) }
}

/// A compiled script, which can run with the literals of any script of the same shape.
struct CompiledScript {
  let run: FunctionCode.Execution
  let slotCount: Int
  /// The number of the script that was compiled, and the ranges of its literals.
  let textNumber: Int32
  let literalRanges: [Range<Int>]
}

/// The reuse of a compiled script for other source text with the same shape.
struct ScriptReuse {
  let script: CompiledScript
  let textNumber: Int32
  /// The ranges of the literals in the new text.
  let literalRanges: [Range<Int>]

  /// Maps an offset in the originally compiled text to the new text.
  func offset(of offset: Int) -> Int {
    guard let index = script.literalRanges.lastIndex(where: { $0.lowerBound <= offset }) else {
      return offset
    }
    let (old, new) = (script.literalRanges[index], literalRanges[index])
    return offset < old.upperBound ? new.lowerBound : offset - old.upperBound + new.upperBound
  }
}
