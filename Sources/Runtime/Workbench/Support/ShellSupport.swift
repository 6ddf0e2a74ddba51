import EngineAPI

/// The family-specific data that the shell uses for its greeting and hints.
package struct ShellSupport: Sendable {
  /// A failure that a statement reports in its result.
  package struct ReportedFailure {
    package var error: EngineError
    /// The HTTP status, if there is one.
    package var status: Int?
    /// Whether a read has found nothing. That fails only a line that is marked as failing.
    package var isMiss: Bool

    package init(_ error: EngineError, status: Int? = nil, isMiss: Bool = false) {
      self.error = error
      self.status = status
      self.isMiss = isMiss
    }
  }

  /// The token that an error marks, or the one before it.
  package enum QuotedValueSite: Sendable { case atError, beforeError }

  /// The failure in the response to a request, which fails a script.
  package var responseFailure: @Sendable (Response, _ request: Span<UInt8>) -> ReportedFailure? = {
    _, _ in nil
  }
  /// Whether a misspelled statement can cause this error, so that `!` accepts it only by its code.
  package var isTypo: @Sendable (EngineError) -> Bool = { $0.isSyntaxOrName || $0.code == "usage" }
  /// Where a string in double quotes would be, relative to an error's position, if it had caused
  /// the error; nil if it cannot have. It applies where double quotes enclose only names.
  package var quotedValueSite: @Sendable (EngineError) -> QuotedValueSite? = { _ in nil }
  /// The number of an error's name, or the reverse, in a family that has both.
  package var otherCode: @Sendable (String) -> String? = { _ in nil }
  /// Whether `\judge` takes the family's scripts as schema migrations.
  package var hasMigrations = false
  /// A first statement for the greeting. It works in an empty database.
  package var example = ""
  /// A line that gives empty panes something to show.
  package var firstWrite = "\\sample shop"
  /// The words of the `\topology` that `\panes` starts in an unused session, by the name of a view
  /// that needs a cluster.
  package var viewTopologies: [String: String] = [:]
  /// This family's equivalents of commands that users know from other shells.
  package var equivalents: [CommandIntent: CommandEquivalent] = [:]
  /// Glob patterns of the command lines that start a client for this kind of database.
  package var clientPrograms: [String] = []
  /// The programs that are statements of this family, such as `nodetool`, without `.sh`. A name
  /// that ends in `-` is a prefix.
  package var tools: [String] = []
  /// Recognizes a statement that goes on running at a terminal.
  package var terminalTool: (@Sendable (_ statement: String) -> TerminalTool?)?
  /// Whether some of those tools poll, which they also do in a script.
  package var hasPolledTools = false
  /// Glob patterns of statements that belong to this family, although their first word is
  /// ambiguous.
  package var typicalStatements: [String] = []
  /// The family has a full grammar, so a statement that parses is not meant for another family.
  package var hasFullGrammar = false
  /// Other families borrow this one's keywords, so an ambiguous statement is taken to be its own.
  package var ownsSharedKeywords = false
  /// A statement need not be UTF-8: its values are bytes, or the session has its own encoding.
  package var acceptsAnyBytes = false
  /// `\import` gives the family the objects of a JSON file as whole documents, not as columns.
  package var importsDocuments = false
  /// `\import` gives the family the exact text of each value in a JSON file.
  package var importsMessages = false
  /// The columns of the family's exported messages. A JSON file with these members is a table.
  package var exportedColumns: [[String]] = []
  /// Describes the table whose rows `\export` writes as INSERT statements; nil for a query.
  package var insertTarget:
    (@Sendable (_ source: String, ExportSupport.Execute) throws(EngineError) -> InsertTarget?)?
  /// A statement is a list of words, of which any can be data.
  package var hasWordStatements = false
  /// Any expression is a statement, such as `2` or `! done`.
  package var runsExpressions = false
  /// The family runs `\connect DATABASE` as a statement.
  package var connectsToDatabases = false
  /// Statements that `\compare` accepts by a short name in lower case. A name that ends in ` *`
  /// takes one argument, which replaces the `*` in its statement. The user may type a space in a
  /// name as `=` or `:`.
  package var namedSettings: [String: String] = [:]
  /// Makes all writes visible to reads, in a family that does so only from time to time.
  package var refreshStatement: String?
  /// The topology that `\compare` starts for a named setting that needs replicas.
  package var impliedTopologies: [String: String] = [:]
  /// Finds the positions in a statement at which script variables are substituted, in order.
  package var variableSites: @Sendable ([UInt8], any Session) -> [VariableSite] = { text, _ in
    WordSyntax(.doubled).sites(in: text[...])
  }
  /// Whether the pipe's `args` form a command, in a family that reports errors inside its replies.
  package var isCommand: (@Sendable ([[UInt8]]) -> Bool)?
  /// The view that takes the last query apart. A lesson offers it after a wrong answer.
  package var queryView: String?
  /// Set if the family's scripts are written for psql.
  package var psqlDialect: (any PsqlDialect)?

  package init() {}
}

/// A statement that, like the real program, runs until Ctrl-C.
package enum TerminalTool: Sendable {
  /// It sends each typed line. A statement is its command line, the lines, and an empty one.
  case producer(commandLine: String)
  /// A script's consumer ends at once. At a terminal, this listener replaces it.
  case consumer(listener: String)
  /// It prints what arrives until `stop`. `poll` returns new rows, or a tag once it has ended.
  case listener(poll: String?, stop: String)
}

/// The purpose of a command from another shell, such as MySQL's `SHOW TABLES`.
package enum CommandIntent: Sendable {
  case listTables, listDatabases, listIndexes, listUsers, showSchema, describeTable, showColumns
  case useDatabase, setSessionOption, setKey, findDocuments, insertDocuments, otherMongoCall
  case countRows, groupRows, filterRows, selectRows, otherSelect
  case insertRows, updateRows, deleteRows, createTable
}

/// How a family achieves a ``CommandIntent``.
package enum CommandEquivalent: Equatable, Sendable, ExpressibleByStringLiteral {
  /// The line to type, or a sentence if it ends in a period. Its last `*` is replaced by the first
  /// wildcard's match, and its last `%` by the last wildcard's.
  case line(String)
  /// The command is in this family's own language, so it needs no hint.
  case native
  /// The command should be run in the family to which it is ``native``.
  case inNativeFamily

  package init(stringLiteral line: String) { self = .line(line) }
}

extension Family {
  package var shellSupport: ShellSupport { support(ShellSupport.self) ?? ShellSupport() }
}

extension EngineError {
  /// Whether its category is that of a syntax error or an unknown name.
  package var isSyntaxOrName: Bool { category == .syntax || category == .reference }
}
