import EngineAPI

/// A statement that a learner typed, and its result.
struct TypedStatement: Equatable {
  var input: Input
  /// The statement's output, without colors or watched views.
  var output: [String] = []
  /// The message of its error.
  var error: String?
  /// Whether it has changed nothing, as a look at the data or a typo does.
  var isIdle = false
  var hasChangedData = false
  /// Whether it has returned only a tag, such as `COMMIT`.
  var isTagged = false

  var hasFailed: Bool { error != nil }

  /// Whether the statement restored an earlier state, which may precede the lesson's hidden setup.
  var restoresEarlierState: Bool { input.goesBack && !hasFailed }
}

/// What a learner sent with one press of Enter, and its effect.
struct TypedEntry {
  /// The text as it was typed, with its prompt. Running it again repeats the entry.
  var inputs: [Input]
  var statements: [TypedStatement] = []
  var output = LessonSandbox.StatementOutput(lines: [], hasFailed: false)
  /// Whether it changed data or settings, or is a part of a transaction.
  var isChange = false
  /// Whether the session of its first statement is in a transaction afterward.
  var isInTransaction = false

  /// Whether it failed before a statement could start, as in a session that waits for a lock.
  var isRefused: Bool { statements.isEmpty && output.hasFailed }

  var isIdle: Bool { !statements.isEmpty && statements.allSatisfy(\.isIdle) }

  /// Whether it only displayed something, or changed the prompt.
  var isInspection: Bool { !isRefused && statements.allSatisfy(\.input.isInspection) }
}

extension [TypedStatement] {
  /// The last statement that is not a backslash command.
  var lastStatement: Input? { last { !$0.input.isCommand }?.input }

  /// The statement that answers a query exercise.
  var lastQuery: TypedStatement? { withoutUndone.last { !$0.input.isCommand && !$0.isTagged } }

  var lastRead: TypedStatement? { last { $0.isIdle && !$0.input.isCommand && !$0.hasFailed } }

  /// The statements without each `\undo` and the statement that it reversed.
  var withoutUndone: [TypedStatement] {
    reduce(into: []) { kept, typed in
      let reports = typed.input.goesBack ? typed.output : []
      var isMatched = false
      for line in reports where line.hasPrefix("undone: ") {
        let text = line.dropFirst("undone: ".count).trimmingSuffix(while: "…;".contains)
        let index = kept.lastIndex { $0.input.text.collapsingWhitespace.hasPrefix(text) }
        guard let index else { continue }
        kept.remove(at: index)
        isMatched = true
      }
      if !isMatched { kept.append(typed) }
    }
  }

  /// A statement that waited for a lock prints its result later, after its session's label and
  /// among another statement's output. This adds such lines to the statement that waited.
  var withLateOutput: [TypedStatement] {
    var statements = self
    for (index, typed) in enumerated() {
      for line in typed.output {
        let prompt = { (typed: TypedStatement) in "\(typed.input.address?.label ?? "")> " }
        guard let owner = self[..<index].lastIndex(where: { line.hasPrefix(prompt($0)) }) else {
          continue
        }
        statements[owner].output.append(String(line.dropFirst(prompt(self[owner]).count)))
      }
    }
    return statements
  }
}
