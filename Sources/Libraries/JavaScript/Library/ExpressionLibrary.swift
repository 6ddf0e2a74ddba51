import Core
import RegularExpressions

/// A regular expression's pattern, read once.
final class CompiledExpression: Sendable {
  struct Fault: Error { var message: String }

  let source: String
  let flags: String
  let expression: OrderedExpression
  let isGlobal: Bool
  let isSticky: Bool

  init(_ pattern: String, flags: String) throws(Fault) {
    var options = OrderedExpression.Options()
    for flag in flags {
      switch flag {
      case "i": options.ignoresCase = true
      case "m": options.anchorsAtNewlines = true
      case "s": options.dotMatchesNewline = true
      case "u", "v": options.isUnicode = true
      // Not of the language, but of the patterns that a host may take.
      case "x": options.ignoresBlanks = true
      case "g", "y", "d": break
      default:
        throw Fault(message: "Invalid flags supplied to RegExp constructor '\(flags)'")
      }
    }
    guard Set(flags).count == flags.count else {
      throw Fault(message: "Invalid flags supplied to RegExp constructor '\(flags)'")
    }
    do throws(RegularExpressionFault) { expression = try OrderedExpression(pattern, options) } catch
    {
      let reason: String
      switch error {
      case .invalid(let text), .unsupported(let text): reason = text
      default: reason = "Regular expression too large"
      }
      throw Fault(message: "Invalid regular expression: /\(pattern)/\(flags): \(reason)")
    }
    source = pattern
    self.flags = String(flags.sorted())
    isGlobal = flags.contains("g")
    isSticky = flags.contains("y")
  }
}

/// A regular expression as an object: it remembers where to go on.
public final class ScriptExpression {
  let compiled: CompiledExpression
  var lastIndex = 0

  init(_ compiled: CompiledExpression) { self.compiled = compiled }

  public var source: String { compiled.source }
  public var flags: String { compiled.flags }
}

/// A text as its characters, with their places in units of UTF-16.
struct SearchedText {
  let text: String
  let scalars: [UInt32]
  /// Where each character begins; empty if all take one unit.
  private var places: [Int] = []

  init(_ text: String) {
    self.text = text
    scalars = text.unicodeScalars.map(\.value)
    guard text.utf16.count != scalars.count else { return }
    var place = 0
    for scalar in scalars {
      places.append(place)
      place += scalar > 0xFFFF ? 2 : 1
    }
    places.append(place)
  }

  func unit(at index: Int) -> Int { places.isEmpty ? index : places[index] }

  func scalar(atUnit unit: Int) -> Int {
    if places.isEmpty { return unit }
    return places.firstIndex { $0 >= unit } ?? scalars.count + 1
  }

  func piece(_ range: Range<Int>) -> String {
    var result = ""
    for value in scalars[range] {
      result.unicodeScalars.append(Unicode.Scalar(value) ?? "\u{FFFD}")
    }
    return result
  }
}

extension Realm {
  typealias Match = [Range<Int>?]

  func match(_ compiled: CompiledExpression, _ text: SearchedText, from start: Int)
    throws(ScriptFault) -> Match?
  {
    do throws(RegularExpressionFault) {
      return try compiled.expression.firstMatch(
        in: text.scalars, from: start, isSticky: compiled.isSticky, budget: budget)
    } catch {
      if case .stopped = error { throw .ended(.interrupted()) }
      throw unsupported("the regular expression /\(compiled.source)/ takes too long on this text")
    }
  }

  /// What `exec` answers.
  func matchObject(_ match: Match, _ text: SearchedText, _ compiled: CompiledExpression)
    throws(ScriptFault) -> ScriptValue
  {
    let result = try array(match.map { $0.map { .string(text.piece($0)) } ?? .undefined })
    result.define("index", .number(Double(text.unit(at: match[0]?.lowerBound ?? 0))))
    result.define("input", .string(text.text))
    var groups = ScriptValue.undefined
    if !compiled.expression.groupNames.isEmpty {
      let named = try object()
      for (name, index) in compiled.expression.groupNames {
        named.define(name, match[index].map { .string(text.piece($0)) } ?? .undefined)
      }
      groups = .object(named)
    }
    result.define("groups", groups)
    return .object(result)
  }

  /// All matches, one behind the other.
  func matches(_ compiled: CompiledExpression, _ text: SearchedText, isFirstOnly: Bool)
    throws(ScriptFault) -> [Match]
  {
    var result: [Match] = []
    var start = 0
    while start <= text.scalars.count, let match = try match(compiled, text, from: start),
      let whole = match[0]
    {
      result.append(match)
      if isFirstOnly { break }
      start = whole.isEmpty ? whole.upperBound + 1 : whole.upperBound
      try take(bytes: 32 + 24 * match.count)
    }
    return result
  }

  func split(_ text: String, by expression: ScriptExpression) throws(ScriptFault) -> [ScriptValue] {
    let searched = SearchedText(text)
    var pieces: [ScriptValue] = []
    var start = 0
    for match in try matches(expression.compiled, searched, isFirstOnly: false) {
      guard let whole = match[0], !(whole.isEmpty && (whole.lowerBound == start && start == 0)),
        whole.lowerBound < searched.scalars.count || !whole.isEmpty
      else { continue }
      if whole.isEmpty, whole.lowerBound == start { continue }
      pieces.append(.string(searched.piece(start..<whole.lowerBound)))
      for group in match.dropFirst() {
        pieces.append(group.map { .string(searched.piece($0)) } ?? .undefined)
      }
      start = whole.upperBound
    }
    pieces.append(.string(searched.piece(start..<searched.scalars.count)))
    return pieces
  }

  // RegExp.

  private static func subject(expression call: Invocation) throws(ScriptFault) -> ScriptExpression {
    guard case .regularExpression(let expression)? = call.this.object?.content else {
      throw call.realm.typeError("RegExp method called on an object that is none")
    }
    return expression
  }

  /// One search; with the flags `g` and `y` it goes on where the last one ended.
  private func search(_ expression: ScriptExpression, _ text: SearchedText) throws(ScriptFault)
    -> Match?
  {
    let compiled = expression.compiled
    let keepsPlace = compiled.isGlobal || compiled.isSticky
    let start = keepsPlace ? text.scalar(atUnit: max(0, expression.lastIndex)) : 0
    let match = start <= text.scalars.count ? try match(compiled, text, from: start) : nil
    if keepsPlace { expression.lastIndex = match?[0].map { text.unit(at: $0.upperBound) } ?? 0 }
    return match
  }

  func newExpression(_ pattern: String, _ flags: String) throws(ScriptFault) -> ScriptValue {
    do throws(CompiledExpression.Fault) {
      let compiled = try CompiledExpression(pattern, flags: flags)
      return .object(object(.regularExpression(ScriptExpression(compiled)), .regularExpression))
    } catch {
      throw syntaxError(error.message)
    }
  }

  /// A regular expression of the host's making.
  public func regularExpression(_ pattern: String, flags: String) throws(ScriptFault)
    -> ScriptValue
  { try newExpression(pattern, flags) }

  func addExpressionMethods(to prototype: ScriptObject) {
    addMethods(
      to: prototype,
      [
        "test": { call throws(ScriptFault) in
          let expression = try Self.subject(expression: call)
          let text = SearchedText(try call.realm.text(of: call[0]))
          return .boolean(try call.realm.search(expression, text) != nil)
        },
        "exec": { call throws(ScriptFault) in
          let expression = try Self.subject(expression: call)
          let text = SearchedText(try call.realm.text(of: call[0]))
          guard let match = try call.realm.search(expression, text) else { return .null }
          return try call.realm.matchObject(match, text, expression.compiled)
        },
        "toString": { call throws(ScriptFault) in
          let expression = try Self.subject(expression: call)
          return .string("/\(expression.source)/\(expression.flags)")
        },
      ])
    let parts: [(String, (CompiledExpression) -> ScriptValue)] = [
      ("source", { .string($0.source.isEmpty ? "(?:)" : $0.source) }),
      ("flags", { .string($0.flags) }), ("global", { .boolean($0.isGlobal) }),
      ("ignoreCase", { .boolean($0.flags.contains("i")) }),
      ("multiline", { .boolean($0.flags.contains("m")) }), ("sticky", { .boolean($0.isSticky) }),
    ]
    for (name, part) in parts {
      let getter = function(name) { call throws(ScriptFault) in
        part(try Self.subject(expression: call).compiled)
      }
      prototype.defineAccessor(.name(name), getter, isGetter: true, flags: .isHidden, in: self)
    }
    addClass("RegExp", 2, to: prototype) { call throws(ScriptFault) in
      var flags = call[1].isNothing ? "" : try call.realm.text(of: call[1])
      if case .regularExpression(let expression)? = call[0].object?.content {
        if call[1].isNothing { flags = expression.flags }
        return try call.realm.newExpression(expression.source, flags)
      }
      let pattern = call[0].isNothing ? "" : try call.realm.text(of: call[0])
      return try call.realm.newExpression(pattern, flags)
    }
  }
}
