import EngineAPI

/// A value of a script.
///
/// Texts are sequences of Unicode characters. Where the language counts units of UTF-16, so do
/// lengths and places here; half of a pair alone becomes U+FFFD.
public enum ScriptValue {
  case undefined
  case null
  case boolean(Bool)
  case number(Double)
  case string(String)
  /// A long string that a script has built. A host reads both kinds with ``string``; the subscript
  /// of an ``Invocation`` never returns this case.
  case sharedString(SharedString)
  case bigInteger(BigInteger)
  case symbol(ScriptSymbol)
  case object(ScriptObject)
  /// No value at all: a variable before its declaration has run, a hole of an array.
  case absent

  /// Whether it is `null` or `undefined`.
  public var isNothing: Bool {
    switch self {
    case .undefined, .null, .absent: true
    default: false
    }
  }

  /// What `if` makes of it.
  public var isTrue: Bool {
    switch self {
    case .undefined, .null, .absent: false
    case .boolean(let flag): flag
    case .number(let number): !(number == 0 || number.isNaN)
    case .string(let text): !text.isEmpty
    case .bigInteger(let number): !number.value.isZero
    case .sharedString, .symbol, .object: true
    }
  }

  public var object: ScriptObject? { if case .object(let object) = self { object } else { nil } }

  public var string: String? { ScriptString(self)?.text }

  public var number: Double? { if case .number(let number) = self { number } else { nil } }

  /// What `typeof` says.
  public var typeName: String {
    switch self {
    case .undefined, .absent: "undefined"
    case .null: "object"
    case .boolean: "boolean"
    case .number: "number"
    case .string, .sharedString: "string"
    case .bigInteger: "bigint"
    case .symbol: "symbol"
    case .object(let object): object.isCallable ? "function" : "object"
    }
  }

  /// A hole reads as `undefined`.
  var present: ScriptValue { if case .absent = self { .undefined } else { self } }

  /// Equal without any conversion: `===`.
  public static func === (a: ScriptValue, b: ScriptValue) -> Bool {
    switch (a, b) {
    case (.number(let x), .number(let y)): x == y
    case (.string(let x), .string(let y)): x.isSame(as: y)
    case (.boolean(let x), .boolean(let y)): x == y
    case (.object(let x), .object(let y)): x === y
    case (.undefined, .undefined), (.null, .null), (.absent, .absent), (.absent, .undefined),
      (.undefined, .absent):
      true
    case (.bigInteger(let x), .bigInteger(let y)): BigDecimal.compare(x.value, y.value) == 0
    case (.symbol(let x), .symbol(let y)): x === y
    case (.sharedString(let x), _): x.isSame(as: b)
    case (_, .sharedString(let y)): y.isSame(as: a)
    default: false
    }
  }

  /// As ``===(_:_:)``, but `NaN` is itself: what maps, sets and `includes` compare by.
  static func isSameValue(_ a: ScriptValue, _ b: ScriptValue) -> Bool {
    if case .number(let x) = a, case .number(let y) = b { return x == y || x.isNaN && y.isNaN }
    return a === b
  }
}

/// A whole number of any size: `10n`.
public final class BigInteger: Sendable {
  public let value: BigDecimal

  public init(_ value: BigDecimal) { self.value = value }

  public var text: String { String(decoding: value.text, as: UTF8.self) }
}

/// A key that equals nothing but itself.
public final class ScriptSymbol: Sendable {
  public let name: String

  public init(_ name: String) { self.name = name }
}

extension String {
  /// Whether both have the same characters. Swift takes texts for equal that are only shown alike.
  func isSame(as other: String) -> Bool {
    guard self == other else { return false }
    let count = utf8.count
    // Of texts that are all ASCII, this is known at once.
    return count == other.utf8.count && (count == utf16.count || utf8.elementsEqual(other.utf8))
  }
}
