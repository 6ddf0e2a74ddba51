import EngineAPI
import RegularExpressions

/// The compiled pattern and the flags of a `RegExp`.
final class CompiledExpression: Sendable {
  struct Fault: Error { var message: String }

  let source: String
  let flags: String
  /// A valid pattern that Loupe cannot match fails only on use, because the host may just send it.
  let pattern: Result<PCREPattern, RegularExpressionFault>
  let isGlobal: Bool
  let isSticky: Bool

  var groupNames: [(name: String, index: Int)] { (try? pattern.get())?.groupNames ?? [] }

  init(_ source: String, flags: String) throws(Fault) {
    // `x` is not ECMAScript, but the host's patterns have it.
    guard Set(flags).count == flags.count, flags.allSatisfy("dgimsuvxy".contains) else {
      throw Fault(message: "Invalid flags supplied to RegExp constructor '\(flags)'")
    }
    guard !flags.contains("d") else {
      throw Fault(message: "the regular expression flag 'd' is not supported")
    }
    pattern = Result { () throws(RegularExpressionFault) in
      try PCREPattern(source, .ecmaScript, flags: flags)
    }
    if case .failure(.invalid(let reason)) = pattern {
      throw Fault(message: "Invalid regular expression: /\(source)/\(flags): \(reason)")
    }
    self.source = source
    self.flags = String(flags.sorted())
    isGlobal = flags.contains("g")
    isSticky = flags.contains("y")
  }
}

/// The state of a `RegExp` object: its compiled pattern and `lastIndex`.
public final class ScriptExpression {
  let compiled: CompiledExpression
  var lastIndex = 0

  init(_ compiled: CompiledExpression) { self.compiled = compiled }

  public var source: String { compiled.source }
  public var flags: String { compiled.flags }
}

/// Converts between the byte offsets of a match and JavaScript's UTF-16 indexes.
struct SearchedText {
  let text: String

  init(_ text: String) { self.text = text }

  var count: Int { text.utf8.count }

  private func index(_ offset: Int) -> String.Index {
    text.utf8.index(text.startIndex, offsetBy: offset)
  }

  func unit(at offset: Int) -> Int { index(offset).utf16Offset(in: text) }

  /// Converts a UTF-16 index to a byte offset. An index past the end stays past the end, and one
  /// inside a character rounds up.
  func offset(ofUnit unit: Int) -> Int {
    guard unit <= text.unitCount else { return count + 1 }
    let index = text.utf16.index(text.startIndex, offsetBy: unit)
    if index < text.endIndex, UTF16.isTrailSurrogate(text.utf16[index]) {
      return offset(ofUnit: unit + 1)
    }
    return text.utf8.distance(from: text.startIndex, to: index)
  }

  func piece(_ range: Range<Int>) -> String {
    String(text.unicodeScalars[index(range.lowerBound)..<index(range.upperBound)])
  }
}

extension Realm {
  typealias Match = PCREPattern.Match

  func matches(
    _ compiled: CompiledExpression, _ text: SearchedText, from start: Int = 0, isFirstOnly: Bool
  ) throws(ScriptFault) -> [Match] {
    let found: [Match]
    do throws(RegularExpressionFault) {
      found = try compiled.pattern.get().matches(
        in: text.text, from: start, limit: isFirstOnly ? 1 : .max, isSticky: compiled.isSticky,
        budget: budget)
    } catch {
      if case .stopped(.interrupted) = error { throw .ended(.interrupted()) }
      throw unsupported("the regular expression /\(compiled.source)/ failed: \(error.message)")
    }
    try take(bytes: found.count * (32 + 24 * (found.first?.count ?? 0)))
    return found
  }

  /// Builds the result array of `exec`.
  func matchObject(_ match: Match, _ text: SearchedText, _ compiled: CompiledExpression)
    throws(ScriptFault) -> ScriptValue
  {
    let result = try array(match.map { $0.map { .string(text.piece($0)) } ?? .undefined })
    result.define("index", .number(Double(text.unit(at: match[0]?.lowerBound ?? 0))))
    result.define("input", .string(text.text))
    var groups = ScriptValue.undefined
    if !compiled.groupNames.isEmpty {
      let named = try object()
      for (name, index) in compiled.groupNames {
        named.define(name, match[index].map { .string(text.piece($0)) } ?? .undefined)
      }
      groups = .object(named)
    }
    result.define("groups", groups)
    return .object(result)
  }

  func split(_ text: String, by expression: ScriptExpression) throws(ScriptFault) -> [ScriptValue] {
    let searched = SearchedText(text)
    var pieces: [ScriptValue] = []
    var start = 0
    for match in try matches(expression.compiled, searched, isFirstOnly: false) {
      guard let whole = match[0], !(whole.isEmpty && (whole.lowerBound == start && start == 0)),
        whole.lowerBound < searched.count || !whole.isEmpty
      else { continue }
      if whole.isEmpty, whole.lowerBound == start { continue }
      pieces.append(.string(searched.piece(start..<whole.lowerBound)))
      for group in match.dropFirst() {
        pieces.append(group.map { .string(searched.piece($0)) } ?? .undefined)
      }
      start = whole.upperBound
    }
    pieces.append(.string(searched.piece(start..<searched.count)))
    return pieces
  }

  // `RegExp` methods.

  private static func subject(expression call: Invocation) throws(ScriptFault) -> ScriptExpression {
    guard case .regularExpression(let expression)? = call.this.object?.content else {
      throw call.realm.typeError("RegExp method called on incompatible receiver")
    }
    return expression
  }

  /// Runs one match. With the `g` or `y` flag, it starts at `lastIndex` and updates it.
  private func search(_ expression: ScriptExpression, _ text: SearchedText) throws(ScriptFault)
    -> Match?
  {
    let compiled = expression.compiled
    let keepsPlace = compiled.isGlobal || compiled.isSticky
    let start = keepsPlace ? text.offset(ofUnit: max(0, expression.lastIndex)) : 0
    let match = try matches(compiled, text, from: start, isFirstOnly: true).first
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

  /// Creates a `RegExp` object for the host application.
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
