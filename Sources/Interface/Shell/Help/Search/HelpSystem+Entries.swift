import Demos
import EngineAPI
import Simulation
import Workbench

/// Collects the entries of the search index from the text that help already has.
extension HelpSystem {
  var entries: [HelpEntry] {
    var entries: [HelpEntry] = MetaCommand.all.filter(\.isListed).flatMap(Self.entries)
    entries += articles.flatMap(Self.entries)
    entries += workbench.families.flatMap(Self.entries)
    entries += viewEntries + demoEntries
    entries += hooks.library.lessons().compactMap(Self.entry(ofLesson:))
    entries += hooks.glossary().entries.map { term in
      HelpEntry(
        kind: .term, input: "\\help \(term.term)", name: term.term, summary: term.definition,
        subjects: term.synonyms.joined(separator: " "))
    }
    return entries
  }

  private static func entries(of command: MetaCommand) -> [HelpEntry] {
    let input: String = "\\" + command.name
    let body: [String] = [command.syntax] + command.details + command.examples.map(\.effect)
    let own = HelpEntry(
      kind: .command, input: input, name: command.name, summary: command.summary,
      subjects: command.useCase, body: body.joined(separator: " "))
    // The examples of `\help` are searches, which would find themselves.
    if case .help = command.argument { return [own] }
    return [own]
      + command.examples.map { example in
        HelpEntry(
          kind: .example, input: example.text, name: "", summary: example.effect,
          subjects: example.text, body: command.summary, parent: input)
      }
  }

  /// A page, and each of its rows: an option, a key or a symbol.
  private static func entries(of article: HelpArticle) -> [HelpEntry] {
    let input = "\\help \(article.name)"
    var entries = [
      HelpEntry(kind: .page, input: input, name: article.name, summary: article.summary)
    ]
    // These only list what has an entry of its own.
    guard !["commands", "menu", "loupe options"].contains(article.name) else { return entries }
    entries[0].body = article.blocks.map(\.text).joined(separator: " ")
    for case .rows(let rows, _) in article.blocks {
      entries += rows.map {
        HelpEntry(
          kind: .option, input: input, name: "", summary: "\($0): \($1)", body: article.summary)
      }
    }
    return entries
  }

  private static func entries(of family: Family) -> [HelpEntry] {
    let own = HelpEntry(
      kind: .family, input: family.name, name: family.name,
      summary: "switch to \(family.system): \(family.summary)", families: [family.name])
    return [own]
      + family.manual().pages.map { page in
        let body: [String] = [page.name, page.group, page.syntax] + page.examples.map(\.statement)
        let method = page.name.hasSuffix("()") ? page.name.split(separator: ".").last : nil
        return HelpEntry(
          kind: .statement, input: "\\help \(family.name) \(page.name)",
          name: method.map(String.init) ?? page.name, summary: page.summary,
          body: body.joined(separator: " "), families: [family.name])
      }
  }

  private var viewEntries: [HelpEntry] {
    let shared: [HelpEntry] = WorkbenchView.allCases.map(\.topic).map {
      HelpEntry(kind: .view, input: "\\view \($0.name)", name: $0.name, summary: $0.summary)
    }
    return shared
      + CatalogedView.all(in: workbench).map { view in
        HelpEntry(
          kind: .view, input: "\\view \(view.topic.name)", name: view.shortName,
          summary: (view.needsCluster ? "in a cluster: " : "") + view.topic.summary,
          families: [view.family], parent: view.needsCluster ? "\\view \(view.shortName)" : nil)
      }
  }

  private var demoEntries: [HelpEntry] {
    var entries: [HelpEntry] = Demonstration.all.map {
      HelpEntry(kind: .demo, input: "\\demo \($0.name)", name: $0.name, summary: $0.summary)
    }
    entries += ExampleQuery.all.map {
      HelpEntry(
        kind: .example, input: "\\vs \($0.name)", name: "", summary: $0.summary, parent: "\\vs")
    }
    entries += Tour.all.filter { workbench.familyNames.contains($0.family) }.map {
      HelpEntry(
        kind: .tour, input: "\\play \($0.name)", name: $0.name, summary: $0.title, body: $0.script,
        families: [$0.family])
    }
    return entries
  }

  /// Reads only the front matter and the introduction, since parsing every lesson would be slow.
  /// The built-in learning paths and lessons, for completion.
  var lessons: [CompletionList.Candidate] {
    hooks.library.paths().map { .init($0, summary: "a path of lessons") }
      + hooks.library.lessons().compactMap(Self.entry(ofLesson:)).map {
        .init($0.input.splitAtFirstWord.rest, summary: $0.summary)
      }
  }

  private static func entry(ofLesson text: String) -> HelpEntry? {
    let lines: [String] = text.utf8.prefix(1200).split(separator: 0x0A).dropLast().map {
      String(decoding: $0, as: UTF8.self)
    }
    func value(_ key: String) -> String {
      let line: String = lines.first { $0.hasPrefix(key + ":") } ?? ""
      return line.dropFirst(key.count + 1).filter {
        !"\"[],".contains($0) || key == "title" && $0 == ","
      }.trimmed
    }
    guard case let name = value("lesson"), !name.isEmpty else { return nil }
    let introduction = lines.drop { !$0.hasPrefix("# ") }.dropFirst().prefix { !$0.hasPrefix("#") }
    return HelpEntry(
      kind: .lesson, input: "\\learn \(name)", name: "", summary: value("title"),
      subjects: "\(name) \(value("topics"))",
      body: ([value("part")] + introduction).joined(separator: " "),
      families: value("families").split(separator: " ").map(String.init))
  }
}
