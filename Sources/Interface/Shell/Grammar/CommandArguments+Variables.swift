import EngineAPI
import Topologies
import Workbench

/// Variables in a command's arguments.
extension CommandArguments {
  enum Quotes {
    case balanced, hasOpenQuote
  }

  mutating func substituteVariables(of line: String, at console: Console) throws(EngineError)
    -> Quotes
  {
    let variables = console.script.variables
    if let read = PsqlArguments(Array(line.utf8), isPsql: console.isInPsqlFamily, variables) {
      guard !read.hasBackquote else {
        throw .usage(
          "running a program with backquotes is not supported",
          hint: "Pass its output with --set NAME=VALUE, or put the text in single quotes.")
      }
      (words, text) = (read.words, read.spelling)
      return read.hasOpenQuote ? .hasOpenQuote : .balanced
    }
    let typed = Array(text.utf8)
    if let replaced = variables.substituting(typed.span, sites: { sites(in: $0, at: console) }) {
      text = String(decoding: replaced, as: UTF8.self)
      words = Self.words(of: text)
    }
    return .balanced
  }

  private func sites(in text: [UInt8], at console: Console) -> [VariableSite] {
    let words = WordSyntax(.doubled)
    var end = text.count
    switch command.text {
    case .grammar, .words: return words.sites(in: text[...])
    case .verbatim: return []
    case .rateAndStatement: return loadSites(in: text, at: console)
    case .statement: break
    case .statementToFile:
      let lowercased = text.map(ASCII.lowercased)
      end = text.indices.last { lowercased[$0...].starts(with: " to ".utf8) } ?? end
    }
    guard let session = try? workbench.currentSession() else { return words.sites(in: text[...]) }
    return session.variableSites(in: Array(text[..<end])) + words.sites(in: text[end...])
  }

  /// After its rate and options, `\load` has a statement, in which `:n` and `:key` are its own.
  private func loadSites(in text: [UInt8], at console: Console) -> [VariableSite] {
    let start = min(
      text.count, LoadArguments.statementOffset(in: String(decoding: text, as: UTF8.self)))
    var sites = WordSyntax(.doubled).sites(in: text[..<start])
    guard start < text.count, let session = try? workbench.currentSession() else { return sites }
    let statement = Array(text[start...])
    // After `\gset`, the load substitutes the variables for each request.
    let end = statement.firstRange(of: " \\gset".utf8).flatMap { range in
      TrailingCommand.start(
        in: statement[..<range.lowerBound] + " \\gset x".utf8, of: session, console)
    }
    for var site in session.variableSites(in: statement) {
      guard
        let found = console.script.variables.reference(
          in: statement.span, at: site.offset, isPsql: false),
        found.isQuoted || !["n", "key"].contains(found.name) && site.offset < end ?? .max
      else { continue }
      site.offset += start
      sites.append(site)
    }
    return sites
  }
}
