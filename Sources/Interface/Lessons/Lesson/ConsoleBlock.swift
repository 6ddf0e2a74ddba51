/// What is typed, and what is answered: a fence ` ```console `.
struct ConsoleBlock: Equatable, Sendable {
  var exchanges: [Exchange] = []
}

/// One statement or command, and its answer as the page has it.
struct Exchange: Equatable, Sendable {
  var input: Input
  var expected: [String] = []
  /// Where the answer stands among the file's lines, from 0: `--update` writes there.
  var expectedRange: Range<Int>
}

/// What is typed at a prompt.
///
///     ! sql/A> SELECT …          fails, in the session A of sql
///     ~ kv> SMEMBERS tags        answers its lines in any order
///     > \undo                    is for the workbench
struct Input: Equatable, Sendable {
  /// Where a statement goes.
  struct Address: Equatable, Sendable {
    var family: String
    /// Nil for the main one.
    var session: String?
  }

  /// Nil for a command of the workbench.
  var address: Address?
  /// Several lines where the page has several.
  var text: String
  var mustFail = false
  var hasAnyOrder = false
  /// From 1.
  var line: Int

  /// As it stands on the page, without marks.
  var lines: [String] {
    let prompt = address.map { $0.family + ($0.session.map { "/\($0)" } ?? "") } ?? ""
    return text.split(separator: "\n", omittingEmptySubsequences: false).enumerated().map {
      $0 == 0 ? "\(prompt)> \($1)" : "....> \($1)"
    }
  }
}
