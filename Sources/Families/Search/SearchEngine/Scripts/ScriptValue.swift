import DataFormats
import DateTime
import EngineAPI
import UnicodeText

/// A value in a script. Lists and maps are references, so that a script can change a document.
enum ScriptValue {
  case null
  case bool(Bool)
  /// Java's `int` if it fits 32 bits, and otherwise a `long`.
  case int(Int64)
  /// A `long` of any size, whose arithmetic does not wrap at 32 bits.
  case long(Int64)
  case float(Float)
  case double(Double)
  /// A number that fits neither a `long` nor a `double`, kept as its original text.
  case large(String)
  case string(String)
  /// A `char`, which acts as a number in arithmetic and as a string otherwise.
  case char(Unicode.Scalar)
  case date(Instant)
  case list(ScriptList)
  case map(ScriptMap)
  case builder(ScriptText)
  case object(ScriptObject)

  init(_ json: JSON, order: ScriptMap.Order = .insertion) {
    switch json {
    case .null: self = .null
    case .bool(let value): self = .bool(value)
    case .number(let text):
      if let value = Int64(text) {
        self = .int(value)
      } else if text.contains(where: { ".eE".contains($0) }), let value = Double(text),
        value.isFinite
      {
        self = .double(value)
      } else {
        self = .large(text)
      }
    case .string(let text): self = .string(text)
    case .array(let values): self = .list(ScriptList(values.map { ScriptValue($0, order: order) }))
    case .object(let members):
      self = .map(
        ScriptMap(members.map { ($0.name, ScriptValue($0.value, order: order)) }, order: order))
    }
  }

  /// - Throws: if the value contains itself, or is too large once shared parts are expanded.
  /// - Parameter budget: is charged for the memory of the serialized result.
  func json(_ budget: StatementBudget? = nil) throws(SearchError) -> JSON {
    var left = Self.partCountMax
    let json = try json(depth: 0, &left)
    if let budget { try PlanRunner.poll(budget, taking: 512 * (Self.partCountMax - left)) }
    return json
  }

  /// A long string counts as one part for every 256 bytes.
  private static let partCountMax = 1_000_000

  private func json(depth: Int, _ left: inout Int) throws(SearchError) -> JSON {
    left -= 1
    if case .string(let text) = self { left -= text.utf8.count / 256 }
    guard depth < 200, left > 0 else {
      throw .illegalArgument("Iterable object is self-referencing itself, or too large")
    }
    switch self {
    case .null: return .null
    case .builder: throw .illegalArgument("cannot write a StringBuilder: call toString() on it")
    case .bool(let value): return .bool(value)
    case .int(let value), .long(let value): return .int(value)
    case .object(.point(let latitude, let longitude)):
      return ["lat": .double(latitude), "lon": .double(longitude)]
    case .object(.time(let time)):
      let isLocal = time.kind == .date || time.kind == .dateTime
      return .string(isLocal ? time.text : DateFormat.standard.text(time.instant, in: time.zone))
    case .object: throw .illegalArgument("cannot write this kind of object as JSON")
    case .float(let value): return value.isFinite ? .float(value) : .string(text)
    case .double(let value): return value.isFinite ? .double(value) : .string(text)
    case .large(let digits): return .number(digits)
    case .string, .char: return .string(text)
    case .date(let instant): return .string(DateFormat.standard.text(instant))
    case .list(let list):
      list.update()
      if list.kind == .entry {
        return .object([
          .init(list.values[0].text, try list.values[1].json(depth: depth + 1, &left))
        ])
      }
      guard list.isCollection else {
        throw .illegalArgument("cannot write a stream, an optional or an iterator as JSON")
      }
      return .array(
        try list.values.map { (value) throws(SearchError) in
          try value.json(depth: depth + 1, &left)
        })
    case .map(let map):
      return .object(
        try map.entries.map { (entry) throws(SearchError) in
          left -= entry.name.utf8.count / 256
          return .init(
            ScriptMap.key(named: entry.name).text, try entry.value.json(depth: depth + 1, &left))
        })
    }
  }

  static func array(_ values: [ScriptValue], of type: String) -> ScriptValue {
    let list = ScriptList(values)
    list.elementType = type
    return .list(list)
  }

  var isTrue: Bool { if case .bool(true) = self { true } else { false } }

  var isString: Bool { if case .string = self { true } else { false } }
  var isNull: Bool { if case .null = self { true } else { false } }

  var number: Double? {
    switch self {
    case .int(let value), .long(let value): Double(value)
    case .float(let value): Double(value)
    case .double(let value): value
    case .large(let digits): Double(digits)
    case .bool(let value): value ? 1 : 0
    case .char(let scalar): Double(scalar.value)
    default: nil
    }
  }

  var text: String {
    switch self {
    case .null: "null"
    case .string(let text): text
    case .char(let scalar): String(scalar)
    case .float(let value): JavaNumber.text(value)
    case .double(let value): JavaNumber.text(value)
    case .builder(let builder): builder.text
    case .object(.time(let time)): time.text
    case .object(.point(let latitude, let longitude)): "\(latitude), \(longitude)"
    case .object(.exception(let type, let message)): type + (message.map { ": " + $0 } ?? "")
    case .list, .map: (try? json()) == nil ? "(this Collection)" : finiteText
    default: (try? json())?.javaText ?? "(this Collection)"
    }
  }

  /// The text of a value that ``json(_:)`` has accepted, which therefore does not contain itself.
  var finiteText: String {
    switch self {
    case .list(let list):
      let parts = list.values.map(\.finiteText)
      return list.kind == .entry
        ? parts.joined(separator: "=") : "[" + parts.joined(separator: ", ") + "]"
    case .map(let map):
      let parts = map.entries.map { ScriptMap.key(named: $0.name).text + "=" + $0.value.finiteText }
      return "{" + parts.joined(separator: ", ") + "}"
    default: return text
    }
  }

  var isContainer: Bool {
    switch self {
    case .list, .map: true
    default: false
    }
  }

  /// The operator `==`, which converts two numbers to a common type.
  static func == (a: ScriptValue, b: ScriptValue) -> Bool {
    if let x = a.integer, let y = b.integer { return x == y }
    if case .large = a, case .large = b { return a.equals(b) }
    if let (x, y) = promoted(a, b) { return x == y }
    return a.equals(b)
  }

  /// The operator `===`.
  func isIdentical(to other: ScriptValue) -> Bool {
    switch (self, other) {
    case (.list(let x), .list(let y)): x === y
    case (.map(let x), .map(let y)): x === y
    default: self == other
    }
  }

  /// Java's `equals`, which collections use too. `1`, `1L` and `1.0` are three values.
  func equals(_ other: ScriptValue) -> Bool {
    var left = Self.partCountMax
    return Self.equal(self, other, depth: 0, &left)
  }

  /// Compares two values, ignoring the order of map entries and set elements.
  private static func equal(_ a: ScriptValue, _ b: ScriptValue, depth: Int, _ left: inout Int)
    -> Bool
  {
    left -= 1
    guard depth < 200, left > 0 else { return false }
    if let x = a.time, let y = b.time { return x.instant == y.instant && x.zone == y.zone }
    switch (a, b) {
    case (.null, .null): return true
    case (.string(let x), .string(let y)), (.large(let x), .large(let y)):
      return ExactText(x) == ExactText(y)
    case (.builder(let x), .builder(let y)): return x === y
    case (.list(let x), .list(let y)):
      if x === y { return true }
      guard x.elementType == nil, y.elementType == nil else { return false }
      for list in [x, y] { list.update() }
      guard x.values.count == y.values.count, x.isSet == y.isSet else { return false }
      if x.isSet {
        return x.values.allSatisfy { value in
          y.values.contains { equal(value, $0, depth: depth + 1, &left) }
        }
      }
      return zip(x.values, y.values).allSatisfy { equal($0, $1, depth: depth + 1, &left) }
    case (.map(let x), .map(let y)):
      if x === y { return true }
      return x.entries.count == y.entries.count
        && x.entries.allSatisfy { entry in
          y[entry.name].map { equal(entry.value, $0, depth: depth + 1, &left) } ?? false
        }
    case (.bool(let x), .bool(let y)): return x == y
    case (.char(let x), .char(let y)): return x == y
    case (.int, .int), (.int, .long), (.long, .int), (.long, .long):
      return a.integer == b.integer && a.isLong == b.isLong
    case (.float, .float), (.double, .double): return compare(a, b) == 0
    default: return false
    }
  }
}

/// A `StringBuilder`.
final class ScriptText {
  var text: String

  init(_ text: String) { self.text = text }
}
