import DateTime
import EngineAPI
import Experiments

extension VariableValue {
  /// A value whose text would not have its type in the shell; nil for all others.
  init?(typed value: Value) {
    let literal = Self.literal(of: value)
    switch value {
    case .null, .boolean, .int32, .text: return nil
    case .double(let number): self.init("\(number)", literal: literal)
    case .int64(let number): self.init("\(number)", literal: literal)
    case .decimal(let text): self.init(text, literal: literal)
    case .array, .document, .encoded: self.init(literal)
    case .special: self.init(literal, literal: literal, isOpaque: true)
    case .date(let milliseconds):
      let text = InstantText.text(ofMilliseconds: milliseconds, extendsYear: true)
      self.init(text, literal: literal, isOpaque: true)
    case .bytes(let bytes, _), .objectID(let bytes):
      self.init(Hexadecimal.text(of: bytes), literal: literal, isOpaque: true)
    }
  }

  /// An expression of the shell, which is also JSON if the value needs no more than that.
  private static func literal(of value: Value) -> String {
    switch value {
    case .null: "null"
    case .boolean(let flag): "\(flag)"
    case .int32(let number): "\(number)"
    case .int64(let number): "Long('\(number)')"
    case .double(let number) where Int32(exactly: number) != nil: "Double(\(number))"
    case .double(let number):
      number.isFinite ? "\(number)" : number.isNaN ? "NaN" : number < 0 ? "-Infinity" : "Infinity"
    case .decimal(let text): "Decimal128('\(text)')"
    case .text(let text): quoted(text)
    case .bytes(let bytes, let subtype): "BinData(\(subtype), '\(Base64.text(of: bytes))')"
    case .date(let milliseconds): "new Date(\(milliseconds))"
    case .objectID(let bytes): "ObjectId('\(Hexadecimal.text(of: bytes))')"
    case .array(let items): "[" + items.map(literal).joined(separator: ", ") + "]"
    case .document(let fields):
      "{" + fields.map { "\(quoted($0.name)): \(literal(of: $0.value))" }.joined(separator: ", ")
        + "}"
    case .encoded(let encoded): literal(of: encoded.document.decoded)
    case .special(.regularExpression(let pattern, let options)):
      "BSONRegExp(\(quoted(pattern)), \(quoted(options)))"
    case .special(.timestamp(let seconds, let increment)):
      "Timestamp({t: \(seconds), i: \(increment)})"
    case .special(.code(let text)): "Code(\(quoted(text)))"
    case .special(.symbol(let text)): "BSONSymbol(\(quoted(text)))"
    case .special(.minKey): "MinKey()"
    case .special(.maxKey): "MaxKey()"
    case .special(.undefined): "undefined"
    }
  }

  private static func quoted(_ text: String) -> String { JSON.string(text).serialized() }
}
