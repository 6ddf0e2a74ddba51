/// `CREATE [OR REPLACE] [TEMP] [RECURSIVE] VIEW v (…) WITH (…) AS query WITH CHECK OPTION`.
public struct CreateViewStatement: Equatable, Sendable {
  public var name: QualifiedName
  public var orReplace = false
  public var persistence: Persistence = .permanent
  public var isRecursive = false
  public var columns: [Identifier] = []
  public var options: [OptionSetting] = []
  public var query: Query
  public var checkOption: CheckOption?

  /// The mode of a view's `WITH [LOCAL | CASCADED] CHECK OPTION`.
  public enum CheckOption: Equatable, Sendable { case local, cascaded }
}

/// `CREATE SEQUENCE s …`.
public struct CreateSequenceStatement: Equatable, Sendable {
  public var name: QualifiedName
  public var persistence: Persistence = .permanent
  public var ifNotExists = false
  public var options: [SequenceOption] = []
}

/// `ALTER SEQUENCE s …`.
public struct AlterSequenceStatement: Equatable, Sendable {
  public var name: QualifiedName
  public var ifExists = false
  public var options: [SequenceOption] = []
}

/// One option of CREATE SEQUENCE, ALTER SEQUENCE or an identity column.
public struct SequenceOption: Equatable, Sendable {
  public var kind: Kind
  public var span: SyntaxSpan

  /// The sequence option and its value.
  public enum Kind: Equatable, Sendable {
    case type(TypeName)
    case increment(Int64)
    /// MINVALUE, or NO MINVALUE if nil.
    case minimum(Int64?)
    case maximum(Int64?)
    case start(Int64)
    /// RESTART. If nil, the sequence restarts at its start value.
    case restart(Int64?)
    case cache(Int64)
    case cycle(Bool)
    /// OWNED BY, or OWNED BY NONE if nil.
    case ownedBy(ColumnReference?)
    case sequenceName(QualifiedName)
  }
}

/// `CREATE SCHEMA s AUTHORIZATION r …`.
public struct CreateSchemaStatement: Equatable, Sendable {
  /// The schema name. If nil, the schema is named after the AUTHORIZATION role.
  public var name: Identifier?
  public var ifNotExists = false
  public var authorization: RoleName?
  /// Nested statements that create objects in the new schema.
  public var elements: [Statement] = []
}

/// `CREATE TYPE t AS …`.
public struct CreateTypeStatement: Equatable, Sendable {
  public var name: QualifiedName
  public var kind: Kind

  /// The kind of type being created, with its definition.
  public enum Kind: Equatable, Sendable {
    /// A shell type, created by `CREATE TYPE t` with no definition.
    case shell
    case composite([FunctionColumn])
    case enumeration([EnumLabel])
    case range([OptionSetting])
    /// A base type: `(INPUT = …, OUTPUT = …)`.
    case base([OptionSetting])
  }
}

/// One label of an enum type.
public struct EnumLabel: Equatable, Sendable {
  public var text: String
  public var span: SyntaxSpan
}

/// `ALTER TYPE t ADD VALUE 'x' BEFORE 'y'`, `… RENAME VALUE 'x' TO 'y'`.
public struct AlterEnumStatement: Equatable, Sendable {
  public var name: QualifiedName
  public var action: Action

  /// The change to the enum type: ADD VALUE or RENAME VALUE.
  public enum Action: Equatable, Sendable {
    case add(EnumLabel, ifNotExists: Bool, position: LabelPosition)
    case rename(EnumLabel, to: EnumLabel)
  }

  /// The position of a new label in the enum's sort order.
  public enum LabelPosition: Equatable, Sendable {
    case last
    case before(EnumLabel)
    case after(EnumLabel)
  }
}

/// `CREATE DOMAIN d AS type …`.
public struct CreateDomainStatement: Equatable, Sendable {
  public var name: QualifiedName
  public var type: TypeName
  public var collation: QualifiedName?
  public var constraints: [ColumnConstraint] = []
}

/// `ALTER DOMAIN d …`.
public struct AlterDomainStatement: Equatable, Sendable {
  public var name: QualifiedName
  public var action: Action

  /// The change that ALTER DOMAIN makes.
  public enum Action: Equatable, Sendable {
    case setDefault(Expression)
    case dropDefault
    case setNotNull
    case dropNotNull
    case addConstraint(TableConstraint)
    case dropConstraint(Identifier, ifExists: Bool, DropBehavior?)
    case validateConstraint(Identifier)
  }
}

/// `CREATE [OR REPLACE] FUNCTION | PROCEDURE f (…) RETURNS … LANGUAGE … AS …`.
public struct CreateFunctionStatement: Equatable, Sendable {
  public var name: QualifiedName
  public var isProcedure = false
  public var orReplace = false
  public var parameters: [FunctionParameter] = []
  public var returns: Returns = .unspecified
  public var options: [FunctionOption] = []
  public var body: Body?

  /// The RETURNS clause of a function.
  public enum Returns: Equatable, Sendable {
    case unspecified
    /// `RETURNS type`, including `RETURNS SETOF type`.
    case type(TypeName)
    case table([FunctionColumn])
  }

  /// The body of a function or procedure.
  public enum Body: Equatable, Sendable {
    /// `AS 'source'`, or `AS 'obj_file', 'link_symbol'` for a C function.
    case source([String])
    /// `RETURN expression`.
    case expression(Expression)
    /// `BEGIN ATOMIC … END`.
    case atomic([Statement])
  }
}

/// One parameter in a function definition or signature.
public struct FunctionParameter: Equatable, Sendable {
  public var name: Identifier?
  public var mode: Mode
  public var type: TypeName
  public var defaultValue: Expression?

  /// The parameter mode: IN, OUT, INOUT or VARIADIC.
  public enum Mode: Equatable, Sendable { case input, output, inputOutput, variadic }
}

/// One option of CREATE FUNCTION or ALTER FUNCTION.
public enum FunctionOption: Equatable, Sendable {
  case language(Identifier)
  case immutable, stable, volatile
  case strict
  case calledOnNullInput
  case securityDefiner, securityInvoker
  case leakproof(Bool)
  case cost(String)
  case rows(String)
  case support(QualifiedName)
  case parallel(Identifier)
  case window
  case transform([TypeName])
  case set(SetStatement)
  case reset(ResetStatement)
}

/// `ALTER FUNCTION | PROCEDURE | ROUTINE f (…) …`.
public struct AlterFunctionStatement: Equatable, Sendable {
  public var kind: ObjectKind
  public var function: FunctionSignature
  public var options: [FunctionOption]
}

/// A reference to a function in ALTER or DROP, such as `f (integer, OUT text)`.
public struct FunctionSignature: Equatable, Sendable {
  public var name: QualifiedName
  /// The parameters, or nil if only the name was given. For an aggregate, these are the direct
  /// arguments.
  public var parameters: [FunctionParameter]?
  /// The aggregated arguments of an ordered-set aggregate: `agg (direct ORDER BY aggregated)`.
  public var orderedParameters: [FunctionParameter] = []

  public init(name: QualifiedName, parameters: [FunctionParameter]? = nil) {
    self.name = name
    self.parameters = parameters
  }
}

/// `CREATE TRIGGER t BEFORE INSERT OR UPDATE OF a ON r … EXECUTE FUNCTION f (…)`.
public struct CreateTriggerStatement: Equatable, Sendable {
  public var name: Identifier
  public var orReplace = false
  public var isConstraint = false
  public var timing: Timing
  public var events: [Event]
  public var table: QualifiedName
  public var referencedTable: QualifiedName?
  public var constraintTiming = ConstraintTiming()
  public var transitions: [Transition] = []
  public var forEachRow = false
  public var condition: Expression?
  public var function: QualifiedName
  public var arguments: [String] = []

  /// When the trigger fires, relative to the event.
  public enum Timing: Equatable, Sendable { case before, after, insteadOf }

  /// An operation that fires the trigger.
  public enum Event: Equatable, Sendable {
    case insert, delete, truncate
    case update(of: [Identifier])
  }

  /// A transition relation, such as `REFERENCING OLD TABLE AS o`.
  public struct Transition: Equatable, Sendable {
    public var name: Identifier
    public var isNew: Bool
    public var isTable: Bool
  }
}

/// `CREATE RULE r AS ON event TO t WHERE … DO INSTEAD …`.
public struct CreateRuleStatement: Equatable, Sendable {
  public var name: Identifier
  public var orReplace = false
  public var event: Event
  public var table: QualifiedName
  public var condition: Expression?
  public var isInstead = false
  /// The rule's actions. Empty for DO NOTHING.
  public var actions: [Statement] = []

  /// The command that the rule applies to.
  public enum Event: Equatable, Sendable { case select, insert, update, delete }
}

/// A CREATE EXTENSION statement.
public struct CreateExtensionStatement: Equatable, Sendable {
  public var name: Identifier
  public var ifNotExists = false
  public var options: [OptionSetting] = []
}

/// `CREATE ROLE | USER | GROUP r …`.
public struct CreateRoleStatement: Equatable, Sendable {
  public var name: RoleName
  /// `ROLE`, `USER` or `GROUP`. CREATE USER implies LOGIN.
  public var kind: ObjectKind
  public var options: [OptionSetting] = []
}

/// A CREATE DATABASE statement.
public struct CreateDatabaseStatement: Equatable, Sendable {
  public var name: Identifier
  public var options: [OptionSetting] = []
}

/// `CREATE STATISTICS s (kinds) ON a, b FROM t`.
public struct CreateStatisticsStatement: Equatable, Sendable {
  public var name: QualifiedName?
  public var ifNotExists = false
  public var kinds: [Identifier] = []
  public var expressions: [IndexElement]
  public var from: [TableExpression]
}

/// `CREATE AGGREGATE a (…) (sfunc = …)`, `CREATE OPERATOR + (…)`, `CREATE COLLATION c (…)`.
public struct DefineStatement: Equatable, Sendable {
  public var kind: ObjectKind
  public var object: ObjectAddress
  public var orReplace = false
  public var ifNotExists = false
  public var options: [OptionSetting] = []
}

/// `CREATE CAST (a AS b) WITH FUNCTION f AS ASSIGNMENT`.
public struct CreateCastStatement: Equatable, Sendable {
  public var source: TypeName
  public var target: TypeName
  /// The cast function, or nil for WITHOUT FUNCTION and WITH INOUT.
  public var function: FunctionSignature?
  public var isInOut = false
  public var context: Context

  /// The coercion context in which the cast can be applied.
  public enum Context: Equatable, Sendable { case explicit, assignment, implicit }
}
