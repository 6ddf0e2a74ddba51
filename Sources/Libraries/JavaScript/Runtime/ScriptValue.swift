import EngineAPI

/// A JavaScript value.
///
/// Strings are sequences of Unicode scalars. Lengths and offsets count UTF-16 code units, as the
/// language requires, and a string with a lone surrogate is a ``SharedString``.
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
  /// An internal marker for no value: an uninitialized variable or an array hole.
  case absent

  /// Whether the value is `null` or `undefined`.
  public var isNullish: Bool {
    switch self {
    case .undefined, .null, .absent: true
    default: false
    }
  }

  /// Whether an argument takes its default. Null is converted instead.
  var isUndefined: Bool { if case .null = self { false } else { isNullish } }

  /// Whether the value is truthy.
  public var isTruthy: Bool {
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

  /// The result of `typeof`.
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

  /// The value, with an array hole converted to `undefined`.
  var present: ScriptValue { if case .absent = self { .undefined } else { self } }

  /// Strict equality, without type conversion.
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

  /// Like ``===(_:_:)``, except that `NaN` equals itself (SameValueZero). Used by maps, sets and
  /// `includes`.
  static func isSameValueZero(_ a: ScriptValue, _ b: ScriptValue) -> Bool {
    if case .number(let x) = a, case .number(let y) = b { return x == y || x.isNaN && y.isNaN }
    return a === b
  }
}

/// A `BigInt`: an arbitrary-precision integer such as `10n`.
public final class BigInteger: Sendable {
  public let value: BigDecimal

  public init(_ value: BigDecimal) { self.value = value }

  public var text: String { String(decoding: value.text, as: UTF8.self) }
}

/// A JavaScript symbol: a unique property key.
public final class ScriptSymbol: Sendable {
  public let name: String

  public init(_ name: String) { self.name = name }
}

extension String {
  /// Whether two strings have identical code points. Swift's `==` also accepts canonically
  /// equivalent strings.
  func isSame(as other: String) -> Bool {
    guard self == other else { return false }
    let count = utf8.count
    // Fast path: equal strings that are all ASCII need no byte comparison.
    return count == other.utf8.count && (count == utf16.count || utf8.elementsEqual(other.utf8))
  }
}
