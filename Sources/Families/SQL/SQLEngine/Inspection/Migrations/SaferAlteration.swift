import EngineAPI
import SQLSyntax

/// The safer steps for one ALTER TABLE. Actions that need no scan run as written, new columns are
/// added bare, and the constraints that the catalog has gained follow one by one.
struct SaferAlteration {
  private static let validation = "add the constraint as NOT VALID, and validate it separately"
  private static let notNull = "validate a CHECK first, so that SET NOT NULL needs no scan"

  private(set) var steps = SaferMigration.Steps()
  private let before: Catalog
  private let old: Relation
  private let new: Relation
  private let effects: TableEffects
  private let indexes: SaferIndexes
  private let session: SQLSession
  /// The statement's start: `ALTER TABLE orders`.
  private let alter: String
  /// The columns that got their NOT NULL with a constant default.
  private var filled: Set<Int> = []
  /// False if some action has no safer form in SQL alone.
  private var isComplete = true

  /// - Returns: nil if the statement has scanned only because of an earlier statement's lock.
  init?(
    _ statement: AlterTableStatement, text: [UInt8], _ effects: TableEffects, before: Catalog,
    _ session: SQLSession
  ) {
    guard case .relation(let new)? = session.names.findRelation(statement.table.name),
      let old = before.relation(new.id)
    else { return nil }
    (self.old, self.new, self.effects, self.session) = (old, new, effects, session)
    (self.before, indexes) = (before, SaferIndexes(effects, session))
    alter = "ALTER TABLE \(session.names.typedName(of: new))"
    let texts = Self.actionTexts(in: text, after: Int(statement.table.name.span.end))
    guard texts.count == statement.actions.count else { return nil }
    var last: [String] = []
    for (action, text) in zip(statement.actions, texts) { add(action, "\(alter) \(text)", &last) }
    for (attribute, column) in new.liveColumns where column.isNotNull {
      let wasNotNull = old.columns.indices.contains(attribute) && old.columns[attribute].isNotNull
      if !wasNotNull, !filled.contains(attribute) { addNotNull(column) }
    }
    for constraint in new.constraints
    where !old.constraints.contains(where: { $0.id == constraint.id }) {
      add(constraint)
    }
    guard !steps.remedies.isEmpty else { return nil }
    if !last.isEmpty { steps.add("validate in a transaction of its own", last) }
    if !isComplete { steps.statements = [] }
  }

  /// Splits the actions at the commas outside parentheses, strings, quoted names and comments.
  private static func actionTexts(in text: [UInt8], after start: Int) -> [String] {
    var plain = text
    var shown = text
    for token in SQLHighlighter.tokens(in: String(decoding: text, as: UTF8.self)) {
      let range = token.range.clamped(to: text.indices)
      let isQuoted = text[range].first == UInt8(ascii: "\"")
      guard isQuoted || token.kind == .string || token.kind == .comment else { continue }
      for offset in range { plain[offset] = 0x20 }
      if token.kind == .comment { for offset in range { shown[offset] = 0x20 } }
    }
    var (cuts, depth) = ([min(start, text.count) - 1], 0)
    for offset in plain.indices.dropFirst(start) {
      if "([".utf8.contains(plain[offset]) { depth += 1 }
      if ")]".utf8.contains(plain[offset]) { depth -= 1 }
      if depth == 0, plain[offset] == UInt8(ascii: ",") { cuts.append(offset) }
    }
    return zip(cuts, cuts.dropFirst() + [text.count]).map {
      String(decoding: Blanks.trimmed(Array(shown[($0 + 1)..<$1])), as: UTF8.self)
    }
  }

  /// - Parameter last: the statements to run after all others.
  private mutating func add(_ action: AlterTableAction, _ written: String, _ last: inout [String]) {
    switch action {
    case .addConstraint, .setNotNull: break
    case .validateConstraint: last.append(written)
    case .addColumn(let definition, _): addColumn(definition)
    case .alterType(let name, _, _, let using): changeType(of: name.text, using: using, written)
    case .attachPartition(let name, _): attach(name, written)
    case .setLogged:
      steps.add("copy the rows into a new table, and switch to it")
      isComplete = false
    default: steps.statements.append(written)
    }
  }

  private func declaration(of column: RelationColumn, named name: String) -> String {
    let collation = column.type.collation.map {
      " COLLATE \(session.collations.qualifiedName($0.id))"
    }
    return "\(alter) ADD COLUMN \(Deparser.quoted(name)) "
      + TypeNames.display(column.type, session.access) + (collation ?? "")
  }

  private mutating func addColumn(_ definition: ColumnDefinition) {
    guard let attribute = new.attribute(named: definition.name.text),
      !old.columns.indices.contains(attribute)
    else { return }
    let column = new.columns[attribute]
    let (name, table) = (Deparser.quoted(column.name), session.names.typedName(of: new))
    let bare = declaration(of: column, named: column.name)
    if let domain = session.access.userType(column.type.id)?.domain,
      domain.isNotNull || !domain.checks.isEmpty
    {
      isComplete = false
      return steps.add("use the domain's base type, with a CHECK that is validated separately")
    }
    guard let value = column.defaultValue else {
      guard column.isNotNull else { return steps.statements.append(bare) }
      isComplete = false
      return steps.add("give the column a default, or fill it before you make it NOT NULL")
    }
    var expression = Deparser.text(value.syntax, style: .pretty)
    if value.isGenerated {
      return steps.add(
        "add a plain column that a trigger maintains, and fill it in batches",
        [bare, "UPDATE \(table) SET \(name) = \(expression)"])
    }
    guard InlinedVolatility(session: session).isVolatile(value.bound) || value.sequence != nil
    else {
      filled.insert(attribute)
      return steps.statements.append(
        "\(bare) DEFAULT (\(expression))\(column.isNotNull ? " NOT NULL" : "")")
    }
    var statements = [bare]
    if let sequence = value.sequence.flatMap(session.catalog.relation) {
      let sequenceName = session.names.typedName(of: sequence)
      statements.append("CREATE SEQUENCE \(sequenceName) OWNED BY \(table).\(name)")
      expression = "nextval(\(Deparser.literal(sequenceName)))"
    }
    steps.add(
      "add the column without a default, set the default, and fill the old rows in batches",
      statements + [
        "\(alter) ALTER COLUMN \(name) SET DEFAULT \(expression)",
        "UPDATE \(table) SET \(name) = DEFAULT WHERE \(name) IS NULL",
      ])
  }

  private mutating func changeType(of name: String, using: Expression?, _ written: String) {
    guard let attribute = new.attribute(named: name) else { return }
    let isRewritten = session.catalog.hierarchy(of: new.id).contains {
      effects.hasPass(over: $0.id, .rewrite)
    }
    guard !isRewritten else {
      let copy = name + "_new"
      let value = using.map { Deparser.text($0, style: .pretty) } ?? Deparser.quoted(name)
      return steps.add(
        "add a column of the new type, keep it current with a trigger, and fill it in batches; "
          + "after these first steps, give it the indexes and constraints, and swap the names",
        [
          declaration(of: new.columns[attribute], named: copy),
          "UPDATE \(session.names.typedName(of: new)) SET \(Deparser.quoted(copy)) = \(value)",
        ])
    }
    let checks = old.constraints.filter {
      guard case .check(_, let bound) = $0.kind else { return false }
      return $0.isValidated && bound.columns.contains(attribute)
    }
    let rebuilt = indexes.built.filter { index in
      old.indexes.contains(index.id)
        && index.expressions.contains { $0.columns.contains(attribute) }
    }
    if rebuilt.contains(where: \.isConstraint) { isComplete = false }
    steps.statements += rebuilt.map { "DROP INDEX CONCURRENTLY \(indexes.name(of: $0))" }
    steps.statements += checks.map { "\(alter) DROP CONSTRAINT \(Deparser.quoted($0.name))" }
    steps.statements.append(written)
    if !checks.isEmpty { steps.add("drop the column's CHECK for the change") }
    for check in checks { addValidated(check.name, definition(of: check)) }
    guard !rebuilt.isEmpty else { return }
    steps.add(
      "drop the column's index for the change, and build it again concurrently",
      rebuilt.compactMap(indexes.concurrentBuild))
  }

  private mutating func attach(_ name: QualifiedName, _ written: String) {
    guard case .relation(let partition)? = session.names.findRelation(name) else { return }
    let isScanned = effects.passes.map { ($0.table == partition.id, $0.reason) }
    if isScanned.contains(where: { !$0 || $1 == .foreignKey }) {
      steps.add(
        "first give the partition its foreign keys, and exclude its range from the default "
          + "partition with a validated CHECK")
      isComplete = false
    }
    let alter = "ALTER TABLE \(session.names.typedName(of: partition))"
    for index in indexes.built {
      steps.add(SaferIndexes.remedy, indexes.concurrentBuild(of: index).map { [$0] } ?? [])
      let constraint = partition.constraints.first { $0.name == index.name }
      steps.statements += constraint.map { [adoption(of: index, as: $0, alter)] } ?? []
    }
    guard effects.hasPass(over: partition.id, .partitionBound),
      let bounds = PartitionConstraint.text(of: partition, session)
    else { return steps.statements.append(written) }
    let check = Deparser.quoted(
      session.names.unusedName([partition.name, "bounds"], in: new.schema))
    steps.add(
      "validate a CHECK with the partition's bounds first, so that attaching needs no scan",
      [
        "\(alter) ADD CONSTRAINT \(check) CHECK (\(bounds)) NOT VALID",
        "\(alter) VALIDATE CONSTRAINT \(check)", written, "\(alter) DROP CONSTRAINT \(check)",
      ])
  }

  private mutating func addNotNull(_ column: RelationColumn) {
    let name = Deparser.quoted(column.name)
    let check = session.names.unusedName([new.name, column.name, "not_null"], in: new.schema)
    addValidated(check, "CHECK (\(name) IS NOT NULL)", remedy: Self.notNull)
    steps.statements += [
      "\(alter) ALTER COLUMN \(name) SET NOT NULL",
      "\(alter) DROP CONSTRAINT \(Deparser.quoted(check))",
    ]
  }

  private func definition(of constraint: Constraint) -> String {
    session.printer.constraintDefinition(of: constraint, in: new, style: .pretty)
  }

  private mutating func addValidated(_ name: String, _ text: String, remedy: String = validation) {
    let name = Deparser.quoted(name)
    steps.add(
      remedy,
      ["\(alter) ADD CONSTRAINT \(name) \(text) NOT VALID", "\(alter) VALIDATE CONSTRAINT \(name)"])
  }

  private mutating func add(_ constraint: Constraint) {
    switch constraint.kind {
    case .check where !constraint.isValidated, .foreignKey where !constraint.isValidated:
      steps.statements.append(
        "\(alter) ADD CONSTRAINT \(Deparser.quoted(constraint.name)) \(definition(of: constraint))")
    case .check: addValidated(constraint.name, definition(of: constraint))
    case .foreignKey where !new.isPartitioned:
      addValidated(constraint.name, definition(of: constraint))
    case .primaryKey(let id) where !new.isPartitioned, .unique(let id) where !new.isPartitioned:
      guard let index = session.catalog.index(id) else { return }
      if !old.indexes.contains(id) {
        steps.add(
          "build a unique index concurrently, and let the constraint take it over",
          indexes.concurrentBuild(of: index).map { [$0] } ?? [])
      }
      // A constraint renames the index that it takes over.
      steps.statements.append(adoption(of: before.index(id) ?? index, as: constraint, alter))
    case .exclude:
      steps.add("an exclusion constraint cannot be built concurrently, so choose a quiet time")
      isComplete = false
    default:
      steps.add("add the constraint to each partition in the safe way first")
      isComplete = false
    }
  }

  private func adoption(of index: IndexDefinition, as constraint: Constraint, _ alter: String)
    -> String
  {
    let kind = if case .primaryKey = constraint.kind { "PRIMARY KEY" } else { "UNIQUE" }
    let timing =
      (constraint.isDeferrable ? " DEFERRABLE" : "")
      + (constraint.isInitiallyDeferred ? " INITIALLY DEFERRED" : "")
    return "\(alter) ADD CONSTRAINT \(Deparser.quoted(constraint.name)) \(kind) USING INDEX "
      + Deparser.quoted(index.name) + timing
  }
}
