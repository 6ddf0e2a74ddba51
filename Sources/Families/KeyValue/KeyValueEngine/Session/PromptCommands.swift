import EngineAPI

/// The command manual, preprocessed for lookup on every keystroke.
struct PromptCommands: Sendable {
  /// Built on the first keystroke.
  static let shared = PromptCommands()

  /// An upper bound on command name length. Longer words are not looked up.
  private static let nameLengthMax = 32

  let pages: [ManualPage]
  /// The parsed syntax of each manual page.
  let syntaxes: [CommandSyntax]
  /// The subcommand page indexes of each page; empty for most.
  let subcommands: [[Int]]
  /// The page indexes of top-level commands, sorted by name.
  let commands: [Int]

  private init() {
    pages = KeyValueManual.manual.pages
    syntaxes = pages.map { CommandSyntax($0.syntax) }
    var subcommands = [[Int]](repeating: [], count: pages.count)
    var commands: [Int] = []
    for (index, page) in pages.enumerated() {
      guard let blank = page.name.firstIndex(of: " ") else {
        commands.append(index)
        continue
      }
      if let container = KeyValueManual.pageIndexes[String(page.name[..<blank])] {
        subcommands[container].append(index)
      }
    }
    self.subcommands = subcommands
    self.commands = commands.sorted { [pages] in pages[$0].name < pages[$1].name }
  }

  /// Looks up a command's page index, ignoring case.
  func command(_ word: Word) -> Int? {
    guard word.count <= Self.nameLengthMax else { return nil }
    return KeyValueManual.pageIndexes[word.text.uppercased()]
  }

  /// Looks up a subcommand's page index, ignoring case.
  func subcommand(_ word: Word, of container: Int) -> Int? {
    guard word.count <= Self.nameLengthMax else { return nil }
    return KeyValueManual.pageIndexes[pages[container].name + " " + word.text.uppercased()]
  }

  /// A page's name without the container command prefix.
  func subcommandName(_ page: Int) -> String {
    let name = pages[page].name
    return name.firstIndex(of: " ").map { String(name[name.index(after: $0)...]) } ?? name
  }

  /// The manual page for a command line, and the number of words in the command name.
  ///
  /// A container command with a missing or unknown subcommand counts as one word.
  func page(of words: ArraySlice<Word>) -> (page: Int, wordCount: Int)? {
    guard let first = words.first, let container = command(first) else { return nil }
    guard !subcommands[container].isEmpty, let second = words.dropFirst().first,
      let page = subcommand(second, of: container)
    else { return (container, 1) }
    return (page, 2)
  }

  /// The TYPE name of the values that a page's command group operates on, or nil for any type.
  func valueType(ofPage page: Int) -> String? {
    switch pages[page].group {
    case "string", "bitmap", "hyperloglog": "string"
    case "list": "list"
    case "set": "set"
    case "hash": "hash"
    case "sorted set", "geo": "zset"
    case "stream": "stream"
    default: nil
    }
  }
}
