import EngineAPI
import EngineHost
import Workbench

/// Reads text that was copied from a tutorial or a lesson together with its prompts.
///
///     postgres=# SELECT 1      sql/A> BEGIN;         $ sudo nodetool status
///     postgres-# + 2;          ....> …               127.0.0.1:6379> GET a
///
/// A prompt counts only where a statement begins, or continues one that had a prompt. So a string,
/// a record and a valid statement stay as they are.
package struct CopiedText {
  /// Statements, and the session that Loupe's own prompt has named for them.
  package struct Part {
    package var label: String?
    package var text: String
  }

  /// The words that begin a statement behind mongosh's prompt, where `a> b` is an expression.
  private static let mongoWords: Set<Substring> = [
    "db", "use", "show", "sh", "rs", "var", "let", "const", "for", "function", "print", "printjson",
    "load", "it", "help", "exit",
  ]

  private let console: Console
  private let assistant: PromptAssistant
  private var workbench: Workbench { console.workbench }

  package init(_ console: Console) {
    self.console = console
    assistant = PromptAssistant(console)
  }

  /// - Returns: nil if the text has no prompt, and no prefix of a tool.
  package func parts(of text: String) -> [Part]? {
    var (parts, hasChanged) = ([Part](), false)
    var family = workbench.current.family?.name ?? ""
    /// The number of characters of the last part that had prompts.
    var promptedCount = 0
    for line in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline) {
      let (body, last) = (line.drop { $0 == " " || $0 == "\t" }, parts.last?.text ?? "")
      if !parts.isEmpty, let rest = continuation(body, of: last, in: family, promptedCount > 0) {
        parts[parts.count - 1].text += "\n" + rest
        promptedCount = parts[parts.count - 1].text.count
        hasChanged = true
        continue
      }
      if var part = part(body, in: family), case let output = String(last.dropFirst(promptedCount)),
        isComplete(last, in: family)
          || promptedCount > 0
            && isOutput(output, after: String(last.prefix(promptedCount)), in: family)
      {
        if !isComplete(last, in: family) { parts[parts.count - 1].text.removeLast(output.count) }
        family = part.label.map { String($0.prefix(while: \.isLetter)) } ?? family
        part.text = withoutToolPrefix(part.text[...], in: family) ?? part.text
        parts.append(part)
        promptedCount = max(1, part.text.count)
        hasChanged = true
      } else if !parts.isEmpty {
        parts[parts.count - 1].text += "\n" + line
      } else if !body.isEmpty {
        parts.append(Part(text: String(line)))
      }
    }
    // psql's table after the last statement.
    if promptedCount > 0, let last = parts.last?.text,
      case let output = last.dropFirst(promptedCount),
      output.trimmed.hasSuffix(" row)") || output.trimmed.hasSuffix(" rows)"),
      isOutput(String(output), after: String(last.prefix(promptedCount)), in: family)
    {
      parts[parts.count - 1].text.removeLast(output.count)
    }
    return hasChanged ? parts : nil
  }

  /// The text without its prompts. A line switches to the session of each of Loupe's own.
  func plain(_ text: String) -> String {
    guard let parts = parts(of: text) else { return text }
    var current = console.modes.collectsStatements ? "" : console.addressedLabel
    return parts.map { part in
      guard let label = part.label, exchange(&current, with: label) != label else {
        return part.text
      }
      return label + "\n" + part.text
    }.joined(separator: "\n")
  }

  /// The last statements, in a form whose end the line editor can find.
  package func lastStatements(of text: String) -> String? {
    guard let parts = parts(of: text), let last = parts.last else { return nil }
    let family = parts.compactMap(\.label).last.map { $0.prefix(while: \.isLetter) + " " }
    return (family ?? "") + last.text
  }

  private func isComplete(_ text: String, in family: String) -> Bool {
    text.allSatisfy(\.isWhitespace)
      || assistant.isComplete(text)
        && (text.hasPrefix("\\") || family == workbench.current.family?.name)
      || family != workbench.current.family?.name && assistant.isComplete("\(family) \(text)")
  }

  /// Whether the lines between a statement and the next prompt are its printed result.
  private func isOutput(_ lines: String, after statement: String, in family: String) -> Bool {
    !lines.contains(";") && isComplete(statement, in: family)
      && isComplete(lines + ";", in: family)
  }

  private func withoutToolPrefix(_ line: Substring, in family: String) -> String? {
    let bytes = Array(line.utf8)
    guard let index = workbench.families.index(named: family), !bytes.isEmpty,
      ToolPrefix.mayBegin(bytes, at: 0), case let support = workbench.families[index].shellSupport,
      case let clients = support.clientPrograms.map({ String($0.prefix { $0 != "*" }) }),
      let start = ToolPrefix.end(in: bytes[...], tools: support.tools + clients)
    else { return nil }
    return String(decoding: bytes[start...], as: UTF8.self)
  }

  // Prompts.

  /// - Returns: nil if the line begins with no prompt and no prefix of a tool.
  private func part(_ line: Substring, in family: String) -> Part? {
    if let own = ownPart(line) { return own }
    if let rest = afterShellPrompt(line) ?? afterClientPrompt(line, in: family) {
      return Part(text: String(rest.drop { $0 == " " }))
    }
    return withoutToolPrefix(line, in: family).map { Part(text: $0) }
  }

  /// `kv> `, `sql~try/A(TX)> `, `cql@cluster@n2> `, also with a lesson's mark before it.
  private func ownPart(_ line: Substring) -> Part? {
    let line = ["! ", "~ ", "? "].contains(where: line.hasPrefix) ? line.dropFirst(2) : line
    let prompt = line.prefix { $0 != ">" && $0 != " " }
    let rest = line.dropFirst(prompt.count)
    guard rest.hasPrefix("> ") || rest == ">" else { return nil }
    let text = String(rest.dropFirst(2))
    if prompt == "race" || prompt.isEmpty && text.hasPrefix("\\") { return Part(text: text) }
    let family = prompt.prefix(while: \.isLetter)
    guard workbench.familyNames.contains(String(family)),
      prompt.dropFirst(family.count).first.map("/@~=[(*…".contains) != false
    else { return nil }
    func name(after mark: Character) -> Substring? {
      prompt.lastIndex(of: mark).map {
        prompt[$0...].dropFirst().prefix { $0.isLetter || $0.isNumber || "_-.".contains($0) }
      }
    }
    let isNode = { (name: Substring) in
      Int(name.dropFirst()) != nil || ["leader", "primary", "follower", "replica"].contains(name)
    }
    let node = name(after: "@").flatMap { isNode($0) ? "@" + $0 : nil }
    return Part(
      label: family + (name(after: "/").map { "/" + $0 } ?? "") + (node ?? ""), text: text)
  }

  /// `$ `, `% `, `> `, `bash-5.2$ `, `ann@host:~$ ` and `[root@host ~]# `.
  private func afterShellPrompt(_ line: Substring) -> Substring? {
    var prompt = line.prefix { $0 != " " }
    if line.hasPrefix("["), prompt.contains("@"), let end = line.firstIndex(of: "]") {
      prompt = line[...end] + line[end...].dropFirst().prefix(1)
    }
    let rest = line.dropFirst(prompt.count)
    guard let mark = prompt.last, rest.hasPrefix(" "), let next = rest.first(where: { $0 != " " }),
      next.isLetter || "./$\\:~".contains(next)
    else { return nil }
    let isNamed = prompt.contains("@") || prompt.hasPrefix("bash-") || prompt == "neo4j$"
    guard ["$", "%", ">", ">>"].contains(prompt) || isNamed && "$#".contains(mark),
      !prompt.contains(where: "'\"(=".contains)
    else { return nil }
    return afterShellPrompt(rest.dropFirst()) ?? rest
  }

  /// `shop=# `, `127.0.0.1:6379[1]> `, `cqlsh:shop> ` and `rs0 [direct: primary] test> `.
  private func afterClientPrompt(_ line: Substring, in family: String) -> Substring? {
    let shell = shell(of: family)
    if shell?.psqlDialect != nil, let (state, rest) = psqlPrompt(line) {
      return state == "=" ? rest : nil
    }
    guard let end = line.prefix(80).firstIndex(of: ">"), case let prompt = line[..<end],
      prompt.first?.isLetter == true || prompt.first?.isNumber == true || prompt.first == "[",
      prompt.allSatisfy({ $0.isLetter || $0.isNumber || " ._-:@[]()".contains($0) }),
      prompt.last != " ", prompt.last != "-"
    else { return nil }
    let rest = line[end...].dropFirst()
    guard shell?.runsExpressions == true else {
      let isAddress = prompt.split(separator: ":").dropFirst().last?.first?.isNumber == true
      let isOneWord = !prompt.contains(" ") || prompt.hasPrefix("redis ") && isAddress
      let isSeparate = rest.isEmpty || rest.hasPrefix(" ") || isAddress || prompt.contains("cqlsh")
      return isOneWord && isSeparate && !prompt.dropLast(4).contains("(") ? rest : nil
    }
    let word = rest.drop { $0 == " " }.prefix(while: \.isLetter)
    let words = prompt.split(separator: " ")
    let hasRole =
      words.dropLast().last?.hasSuffix("]") == true && words.contains { $0.first == "[" }
    let role = prompt.drop { $0 != ":" }.dropFirst()
    let isDecorated =
      hasRole && prompt.last?.isLetter == true && words.allSatisfy { $0 != "-" }
      || words.count == 1 && role.count > 3 && role.allSatisfy(\.isUppercase)
    let isName = !prompt.contains { " .[(".contains($0) }
    return !prompt.contains("(")
      && (isDecorated || isName && (prompt == "test" || Self.mongoWords.contains(word)))
      && !isVariable(prompt) ? rest : nil
  }

  private func shell(of family: String) -> ShellSupport? {
    workbench.families.index(named: family).map { workbench.families[$0].shellSupport }
  }

  private func isVariable(_ name: Substring) -> Bool {
    let start = String(name.dropLast())
    return assistant.completions(in: start, at: start.utf8.count).candidates.contains {
      $0.text == name
    }
  }

  /// The second character of psql's `=#` says what is open.
  private func psqlPrompt(_ line: Substring) -> (state: Character, rest: Substring)? {
    let name = line.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
    var rest = line.dropFirst(name.count)
    guard !name.isEmpty, let state = rest.popFirst(), "=-('\"$*".contains(state) else { return nil }
    if rest.first == "*" || rest.first == "!" { rest.removeFirst() }
    guard let mark = rest.popFirst(), "#>".contains(mark), rest.first.map({ $0 == " " }) != false
    else { return nil }
    return (state, rest.dropFirst())
  }

  /// - Parameter hasPrompt: whether the statement began with one.
  /// - Returns: nil if the line has no continuation prompt.
  private func continuation(
    _ line: Substring, of text: String, in family: String, _ hasPrompt: Bool
  )
    -> Substring?
  {
    let dots = line.prefix { $0 == "." }
    let behind = line.dropFirst(dots.count)
    let isOwn = dots.count >= 3 && (behind.hasPrefix("> ") || behind == ">")
    // A lesson's statement can be selected without its first prompt.
    if isOwn, hasPrompt || isComplete(text + ";", in: family) { return behind.dropFirst(2) }
    guard hasPrompt else { return nil }
    if text.hasSuffix("\\"), line.hasPrefix("> ") { return line.dropFirst(2) }
    guard !isComplete(text, in: family) else { return nil }
    if dots.count >= 3, behind.hasPrefix(" ") || behind.isEmpty { return behind.dropFirst() }
    guard let (state, rest) = psqlPrompt(line), state != "=", shell(of: family)?.psqlDialect != nil
    else { return nil }
    return rest
  }
}
