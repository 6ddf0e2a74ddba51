/// A statement in a PL/pgSQL function body.
public struct PLpgSQLStatement: Equatable, Sendable {
  public var kind: Kind
  /// The 1-based line number in the function body, as reported in an error's CONTEXT line.
  public var line: Int

  /// The kind of statement, with its operands.
  public indirect enum Kind: Equatable, Sendable {
    case block(PLpgSQLBlock)
    case assign(PLpgSQLTarget, PLpgSQLExpression)
    case conditional([Branch], otherwise: [PLpgSQLStatement])
    /// A CASE statement. In `CASE x WHEN a, b THEN`, `x` is assigned to a hidden variable, and each
    /// branch tests whether that variable is in its list. `otherwise` is nil if there is no ELSE.
    case cases(Selector?, [Branch], otherwise: [PLpgSQLStatement]?)
    case loop(Loop)
    /// An EXIT or CONTINUE statement.
    case leave(isExit: Bool, label: Identifier?, condition: PLpgSQLExpression?)
    case returns(PLpgSQLExpression?)
    case returnNext(PLpgSQLExpression?)
    case returnQuery(PLpgSQLQuery)
    case raise(Raise)
    case assert(PLpgSQLExpression, message: PLpgSQLExpression?)
    case sql(PLpgSQLExpression, into: Into?)
    case perform(PLpgSQLExpression)
    case execute(PLpgSQLExpression, into: Into?, using: [PLpgSQLExpression])
    case diagnostics(isStacked: Bool, [Diagnostic])
    case open(PLpgSQLTarget, OpenQuery)
    case fetch(Fetch)
    case close(PLpgSQLTarget)
    case commit(andChain: Bool)
    case rollback(andChain: Bool)
    case null
  }

  /// The test expression of a simple CASE statement.
  public struct Selector: Equatable, Sendable {
    public var value: PLpgSQLExpression
    /// The hidden variable that holds the value.
    public var variable: String
  }

  /// A condition and the statements that run if it is true.
  public struct Branch: Equatable, Sendable {
    public var condition: PLpgSQLExpression
    public var statements: [PLpgSQLStatement]
  }

  /// One assignment in GET DIAGNOSTICS, such as `target = ROW_COUNT`.
  public struct Diagnostic: Equatable, Sendable {
    public var target: PLpgSQLTarget
    public var item: Identifier
  }

  /// An `INTO [STRICT] targets` clause.
  public struct Into: Equatable, Sendable {
    public var targets: [PLpgSQLTarget]
    public var isStrict = false
  }

  /// A LOOP, WHILE, FOR or FOREACH statement.
  public struct Loop: Equatable, Sendable {
    public var label: Identifier?
    public var head: Head
    public var body: [PLpgSQLStatement]
  }

  /// The loop header, which determines how the loop iterates.
  public enum Head: Equatable, Sendable {
    case endless
    case whileTrue(PLpgSQLExpression)
    case integers(Identifier, Range)
    case query([PLpgSQLTarget], PLpgSQLQuery)
    case cursor(Identifier, PLpgSQLTarget, arguments: [CursorArgument])
    case array([PLpgSQLTarget], slice: Int, PLpgSQLExpression)
  }

  /// The bounds of an integer FOR loop: `[REVERSE] a .. b [BY c]`.
  public struct Range: Equatable, Sendable {
    public var isReverse: Bool
    public var lower: PLpgSQLExpression
    public var upper: PLpgSQLExpression
    public var step: PLpgSQLExpression?
  }

  /// An argument of a bound cursor: `value` or `name := value`.
  public struct CursorArgument: Equatable, Sendable {
    public var name: Identifier?
    public var value: PLpgSQLExpression
  }

  /// A RAISE statement.
  public struct Raise: Equatable, Sendable {
    public var level = Level.exception
    public var condition: PLpgSQLBlock.Condition?
    public var format: String?
    public var arguments: [PLpgSQLExpression] = []
    public var options: [Setting] = []

    /// Whether this is a bare RAISE, which rethrows the error being handled.
    public var isRethrow: Bool { condition == nil && format == nil && options.isEmpty }

    /// The severity level of a RAISE.
    public enum Level: String, Equatable, Sendable, CaseIterable {
      case debug, log, info, notice, warning, exception
    }

    /// An option name in `RAISE … USING`.
    public enum Option: String, Equatable, Sendable, CaseIterable {
      case message, detail, hint, errcode, column, constraint, datatype, table, schema
    }

    /// One `option = value` item in `RAISE … USING`.
    public struct Setting: Equatable, Sendable {
      public var option: Option
      public var value: PLpgSQLExpression
    }
  }

  /// The query that OPEN runs for a cursor.
  public enum OpenQuery: Equatable, Sendable {
    /// The query in the cursor's declaration, with these arguments.
    case bound(arguments: [CursorArgument])
    /// `[NO] SCROLL FOR query`.
    case query(PLpgSQLQuery, isScrollable: Bool?)
  }

  /// A FETCH or MOVE statement.
  public struct Fetch: Equatable, Sendable {
    public var cursor: PLpgSQLTarget
    public var direction: Direction
    /// The INTO targets of FETCH. Empty for MOVE.
    public var targets: [PLpgSQLTarget]
  }

  /// The direction clause of FETCH or MOVE.
  public enum Direction: Equatable, Sendable {
    case relative(PLpgSQLExpression?, isBackward: Bool)
    case absolute(PLpgSQLExpression)
    case first, last
    case forward(PLpgSQLExpression?), backward(PLpgSQLExpression?)
    case all(isBackward: Bool)
  }

  public static func == (a: PLpgSQLStatement, b: PLpgSQLStatement) -> Bool { a.kind == b.kind }
}

/// A static query written in the function body, or a dynamic one built at run time.
public enum PLpgSQLQuery: Equatable, Sendable {
  case fixed(PLpgSQLExpression)
  /// `EXECUTE text USING values`.
  case dynamic(PLpgSQLExpression, using: [PLpgSQLExpression])
}
