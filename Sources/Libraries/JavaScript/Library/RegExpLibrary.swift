import EngineAPI
import RegularExpressions

/// The compiled pattern and the flags of a `RegExp`.
final class CompiledRegExp: Sendable {
  struct PatternError: Error { var message: String }

  let source: String
  let flags: String
  /// A valid pattern that Loupe cannot match fails only on use, because the host may just send it.
  let pattern: Result<PCREPattern, RegularExpressionError>
  let isGlobal: Bool
  let isSticky: Bool

  var groupNames: [(name: String, index: Int)] { (try? pattern.get())?.groupNames ?? [] }

  init(_ source: String, flags: String) throws(PatternError) {
    // `x` is not ECMAScript, but the host's patterns have it.
    guard Set(flags).count == flags.count, flags.allSatisfy("dgimsuvxy".contains) else {
      throw PatternError(message: "Invalid flags supplied to RegExp constructor '\(flags)'")
    }
    guard !flags.contains("d") else {
      throw PatternError(message: "the regular expression flag 'd' is not supported")
    }
    pattern = Result { () throws(RegularExpressionError) in
      try PCREPattern(source, .ecmaScript, flags: flags)
    }
    if case .failure(.invalid(let reason)) = pattern {
      throw PatternError(message: "Invalid regular expression: /\(source)/\(flags): \(reason)")
    }
    self.source = source
    self.flags = String(flags.sorted())
    isGlobal = flags.contains("g")
    isSticky = flags.contains("y")
  }
}

/// The state of a `RegExp` object: its compiled pattern and `lastIndex`.
public final class ScriptRegExp {
  let compiled: CompiledRegExp
  var lastIndex = 0

  init(_ compiled: CompiledRegExp) { self.compiled = compiled }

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
    _ compiled: CompiledRegExp, _ text: SearchedText, from start: Int = 0, isFirstOnly: Bool
  ) throws(ScriptError) -> [Match] {
    let found: [Match]
    do throws(RegularExpressionError) {
      found = try compiled.pattern.get().matches(
        in: text.text, from: start, limit: isFirstOnly ? 1 : .max, isSticky: compiled.isSticky,
        budget: budget)
    } catch {
      if case .stopped(.interrupted) = error { throw .aborted(.interrupted()) }
      throw unsupported("the regular expression /\(compiled.source)/ failed: \(error.message)")
    }
    if found.isEmpty, !compiled.isSticky { try countScan(bytes: max(0, text.count - start)) }
    try charge(bytes: found.count * (32 + 24 * (found.first?.count ?? 0)))
    return found
  }

  /// Builds the result array of `exec`.
  func matchObject(_ match: Match, _ text: SearchedText, _ compiled: CompiledRegExp)
    throws(ScriptError) -> ScriptValue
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

  func split(_ text: String, by expression: ScriptRegExp) throws(ScriptError) -> [ScriptValue] {
    if expression.compiled.isSticky {
      throw unsupported("the regular expression flag 'y' is not supported in split(): remove it")
    }
    let searched = SearchedText(text)
    var pieces: [ScriptValue] = []
    var start = 0
    for match in try matches(expression.compiled, searched, isFirstOnly: false) {
      if text.isEmpty { return [] }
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

  private static func receiver(expression call: Invocation) throws(ScriptError) -> ScriptRegExp {
    guard case .regularExpression(let expression)? = call.this.object?.content else {
      throw call.realm.typeError("RegExp method called on incompatible receiver")
    }
    return expression
  }

  /// Runs one match. With the `g` or `y` flag, it starts at `lastIndex` and updates it.
  private func search(_ expression: ScriptRegExp, _ text: SearchedText) throws(ScriptError)
    -> Match?
  {
    let compiled = expression.compiled
    let usesLastIndex = compiled.isGlobal || compiled.isSticky
    let start = usesLastIndex ? text.offset(ofUnit: max(0, expression.lastIndex)) : 0
    let match = try matches(compiled, text, from: start, isFirstOnly: true).first
    if usesLastIndex { expression.lastIndex = match?[0].map { text.unit(at: $0.upperBound) } ?? 0 }
    return match
  }

  /// The matches of `match` and `replace`, which also use and update `lastIndex`.
  func matches(_ expression: ScriptRegExp, _ text: SearchedText) throws(ScriptError) -> [Match] {
    guard expression.compiled.isGlobal else {
      return try search(expression, text).map { [$0] } ?? []
    }
    expression.lastIndex = 0
    return try matches(expression.compiled, text, isFirstOnly: false)
  }

  func newRegExp(_ pattern: String, _ flags: String) throws(ScriptError) -> ScriptValue {
    do throws(CompiledRegExp.PatternError) {
      let compiled = try CompiledRegExp(pattern, flags: flags)
      return .object(object(.regularExpression(ScriptRegExp(compiled)), .regularExpression))
    } catch {
      throw syntaxError(error.message)
    }
  }

  /// Creates a `RegExp` object for the host application.
  public func regularExpression(_ pattern: String, flags: String) throws(ScriptError)
    -> ScriptValue
  { try newRegExp(pattern, flags) }

  func addRegExpMethods(to prototype: ScriptObject) {
    addMethods(
      to: prototype,
      [
        "test": { call throws(ScriptError) in
          let expression = try Self.receiver(expression: call)
          let text = SearchedText(try call.realm.text(of: call[0]))
          return .boolean(try call.realm.search(expression, text) != nil)
        },
        "exec": { call throws(ScriptError) in
          let expression = try Self.receiver(expression: call)
          let text = SearchedText(try call.realm.text(of: call[0]))
          guard let match = try call.realm.search(expression, text) else { return .null }
          return try call.realm.matchObject(match, text, expression.compiled)
        },
        "toString": { call throws(ScriptError) in
          let expression = try Self.receiver(expression: call)
          return .string("/\(expression.source)/\(expression.flags)")
        },
      ])
    let parts: [(String, (CompiledRegExp) -> ScriptValue)] = [
      ("source", { .string($0.source.isEmpty ? "(?:)" : $0.source) }),
      ("flags", { .string($0.flags) }), ("global", { .boolean($0.isGlobal) }),
      ("ignoreCase", { .boolean($0.flags.contains("i")) }),
      ("multiline", { .boolean($0.flags.contains("m")) }), ("sticky", { .boolean($0.isSticky) }),
      ("dotAll", { .boolean($0.flags.contains("s")) }),
      ("unicode", { .boolean($0.flags.contains("u")) }),
    ]
    for (name, part) in parts {
      let getter = function(name) { call throws(ScriptError) in
        part(try Self.receiver(expression: call).compiled)
      }
      prototype.defineAccessor(
        .name(name), getter, isGetter: true, flags: .isNonEnumerable, in: self)
    }
    addClass("RegExp", 2, to: prototype) { call throws(ScriptError) in
      var flags = call[1].isNullish ? "" : try call.realm.text(of: call[1])
      if case .regularExpression(let expression)? = call[0].object?.content {
        if call[1].isNullish { flags = expression.flags }
        return try call.realm.adopting(call.realm.newRegExp(expression.source, flags), for: call)
      }
      let pattern = call[0].isNullish ? "" : try call.realm.text(of: call[0])
      return try call.realm.adopting(call.realm.newRegExp(pattern, flags), for: call)
    }
  }
}
