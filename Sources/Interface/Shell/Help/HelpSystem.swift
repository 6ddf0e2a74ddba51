import Demos
import EngineAPI
import Workbench

/// Implements `\help WORDS`: the page of that name, or else the results of a search.
struct HelpSystem {
  private static let relatedCountMax = 3

  let workbench: Workbench
  let hooks: TerminalHooks

  init(_ workbench: Workbench, _ console: Console?) {
    self.workbench = workbench
    hooks = console?.hooks ?? TerminalHooks()
  }

  /// - Throws: `reference` if nothing matches, suggesting the closest name.
  func page(_ words: [String]) throws(EngineError) -> [HelpBlock] {
    guard !words.isEmpty else { return HelpOverview.tasks(in: workbench) }
    let text: String = words.joined(separator: " ")
    if let page = listPage(named: text) { return page }
    if text.hasPrefix("\\"), let command = MetaCommand.named(String(words[0].dropFirst())) {
      return command.page
    }
    let named = namedPages(words)
    // `\help FAMILY STATEMENT` is unambiguous.
    if named.keys == ["\\help \(text)"], family(selectedBy: words) != nil { return named.blocks }
    guard named.blocks.isEmpty else {
      // A word such as `join` or `slow` may name something other than what the user wants.
      let related = search(text, shareMin: 0.6).filter { !named.keys.contains($0.pageKey) }
        .prefix(Self.relatedCountMax).map(\.row)
      return named.blocks
        + (related.isEmpty ? [] : [.blank, .heading("Other matches"), .labeledRows(related)])
    }
    let found: [HelpEntry] = search(text)
    guard !found.isEmpty else { throw unknown(text) }
    return [
      .labeledRows(found.map(\.row)), .blank,
      .paragraph("Type one of these. \\help before a command shows its syntax and examples."),
    ]
  }

  /// The best matches first.
  /// - Parameter isTyping: whether the last word may be unfinished.
  func search(_ text: String, isTyping: Bool = false, shareMin: Double = 0.18) -> [HelpEntry] {
    let index: HelpIndex = hooks.library.index ?? HelpIndex(entries, families: workbench.families)
    hooks.library.index = index
    let isInUse =
      !workbench.families.isEmpty && workbench.engines.isOpen(workbench.current.familyIndex)
    let family = isInUse || workbench.current.familyIndex > 0 ? workbench.current.family?.name : nil
    return index.search(text, in: family, isTyping: isTyping, shareMin: shareMin)
  }

  /// All `\help` topics available in the current family, for completion.
  var topics: [(name: String, summary: String)] {
    var topics: [(name: String, summary: String)] = MetaCommand.all.map { ($0.name, $0.summary) }
    topics += workbench.families.map { ($0.name, $0.summary) }
    topics += MetaCommand.Group.allCases.map { ($0.rawValue, $0.title) }
    topics += articles.map { ($0.name, $0.summary) }
    topics.append(("glossary", "database terms"))
    topics += workbench.current.family?.manual().pages.map { ($0.name, $0.summary) } ?? []
    return topics
  }

  var articles: [HelpArticle] {
    HelpArticle.builtIn(workbench.families, keys: hooks.keyBindings) + hooks.library.articles()
  }

  /// The pages that lead to other pages, and so need no search results.
  private func listPage(named name: String) -> [HelpBlock]? {
    if name == "glossary" { return hooks.glossary().index }
    if let group = MetaCommand.Group(rawValue: name) { return group.page }
    if let article = articles.first(where: { $0.name == name || $0.aliases.contains(name) }) {
      return article.blocks
    }
    guard MetaCommand.named(name) == nil else { return nil }
    return family(selectedBy: [name])?.page
  }

  /// `STREAM` is a group of kv's commands, and `Mongo` a function of doc. In lower case, an alias
  /// always means its family.
  private func family(selectedBy words: [String]) -> Family? {
    guard let index = workbench.families.index(named: words[0]) else { return nil }
    let isOwn: Bool =
      words[0] != words[0].lowercased()
      && workbench.current.family?.manual().page(for: words.joined(separator: " ")) != nil
    return isOwn ? nil : workbench.families[index]
  }

  /// The command or statement of a name, and the term: a word such as `checkpoint` is both.
  private func namedPages(_ words: [String]) -> (blocks: [HelpBlock], keys: [String]) {
    let text: String = words.joined(separator: " ")
    let term: Glossary.Entry? = hooks.glossary().entry(for: text)
    var (blocks, keys): ([HelpBlock], [String]) = ([], [])
    if let command = MetaCommand.named(text) {
      (blocks, keys) = (command.page, ["\\" + command.name])
    } else if let (family, page) = statementPage(words, triesOthers: term == nil) {
      (blocks, keys) = (page.blocks, page.names.map { "\\help \(family.name) \($0)" })
    }
    if let term {
      blocks +=
        blocks.isEmpty ? [.title(term.term)] : [.blank, .heading("In the glossary: \(term.term)")]
      return (blocks + term.body, keys + ["\\help \(term.term)"])
    }
    guard blocks.isEmpty,
      let idea = Guide.ideas.first(where: { Glossary.key($0.name) == Glossary.key(text) })
    else { return (blocks, keys) }
    return (
      [.paragraph("\(idea.name): \(idea.summary)"), .blank, .paragraph("See \(idea.link.text).")],
      []
    )
  }

  /// Looks in the named family, in the current one, and then for the only other one with the page.
  private func statementPage(_ words: [String], triesOthers: Bool) -> (Family, Manual.Match)? {
    func find(_ name: String, in family: Family?) -> (Family, Manual.Match)? {
      guard let family, case let manual = family.manual() else { return nil }
      let match = manual.page(for: name) ?? (triesOthers ? manual.page(beginning: name) : nil)
      return match.map { (family, $0) }
    }
    let text: String = words.joined(separator: " ")
    if let found = find(words.dropFirst().joined(separator: " "), in: family(selectedBy: words))
      ?? find(text, in: workbench.current.family)
    {
      return found
    }
    guard triesOthers else { return nil }
    let others = workbench.families.compactMap { find(text, in: $0) }
    guard others.count == 1, case (let family, var match)? = others.first, match.names.count == 1
    else {
      return nil
    }
    let note = "This is for \(family.name) (\(family.system)). Type `\(family.name)` to switch."
    match.blocks += [.blank, .paragraph(note)]
    return (family, match)
  }

  private func unknown(_ name: String) -> EngineError {
    var known: [String] = topics.map(\.name) + workbench.families.flatMap(\.names.aliases)
    known += hooks.glossary().entries.map(\.term)
    let hint: String =
      NearestName.hint(name, among: known)
      ?? "Try other words. \\help lists the main commands."
    return EngineError("reference", .reference, "there is no help on '\(name)'", hint: hint)
  }
}
