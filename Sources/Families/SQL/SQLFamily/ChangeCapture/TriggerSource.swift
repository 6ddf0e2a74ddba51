import ChangeCapture
import EngineAPI

/// Trigger-based change capture: a trigger writes each change to an outbox in the same transaction.
///
///     UPDATE customers …  ─┬─► customers
///                          └─► flow_outbox     both or none
///
/// Change numbers are assigned before commit, so a change with a lower number can become visible
/// later. Consumed changes are therefore deleted one by one, never by range.
struct TriggerSource: ChangeSource {
  static let outbox = "flow_outbox"
  /// The trigger's table, for its function. It may be renamed, and TG_RELID can be a partition.
  private static let currentTable = """
    (SELECT tgrelid::regclass FROM pg_trigger WHERE tgname = TG_NAME AND tgparentid = 0
      AND tgfoid = (SELECT tgfoid FROM pg_trigger WHERE tgname = TG_NAME AND tgrelid = TG_RELID))
    """

  let family = "sql"
  let method: ChangeFlow.Capture? = .trigger
  let methodDescription = "a trigger"
  let table: String

  /// The name of the trigger and its function, cut to the length of an identifier.
  private var name: String { String(("flow_" + FlowShape(table: table).plainName).prefix(63)) }
  private var trigger: String { SQLTable.quoted(name) }
  private var entity: String { SQLTable.literal(table) }

  func isCapturing(_ databases: any Databases) throws(EngineError) -> Bool {
    try !databases.rows(
      "SELECT 1 FROM pg_trigger WHERE tgname = \(SQLTable.literal(name))"
        + " AND tgrelid = \(entity)::regclass", in: family
    ).isEmpty
  }

  func shape(_ databases: any Databases) throws(EngineError) -> FlowShape {
    try SQLTable(name: table).shape(databases, readsLog: false)
  }

  func begin(_ shape: FlowShape, isResnapshot: Bool, _ databases: any Databases) throws(EngineError)
  {
    if try isCapturing(databases) { return }
    // A renamed table may still have the triggers.
    try end(databases)
    let number = try SQLTable.lastNumber(databases)
    let function = try functionDefinition(shape, databases)
    _ = try databases.run("BEGIN", in: family)
    do throws(EngineError) {
      for statement in setupStatements(shape, function, after: number, isRestart: isResnapshot) {
        _ = try databases.run(statement, in: family)
      }
      _ = try databases.run("COMMIT", in: family)
    } catch {
      _ = try? databases.run("ROLLBACK", in: family)
      throw error
    }
  }

  /// The clauses that make a key's text independent of the writer's settings. They are slow, so
  /// types with only one format omit them.
  private func formatClauses(_ shape: FlowShape) -> String {
    let plain = ["smallint", "integer", "bigint", "numeric", "text", "character varying", "uuid"]
    guard shape.columns.contains(where: { $0.isKey && !plain.contains($0.type) }) else { return "" }
    return ["TimeZone", "DateStyle", "IntervalStyle", "bytea_output", "extra_float_digits"]
      .map { "SET \($0) FROM CURRENT " }.joined()
  }

  /// Another trigger may change a row again before this one has recorded the first change. So after
  /// a call at a greater depth, the function also records the row's current state.
  private func functionDefinition(_ shape: FlowShape, _ databases: any Databases)
    throws(EngineError) -> String
  {
    // The writer may have another search path.
    let outbox = try SQLTable(name: Self.outbox).qualifiedName(databases)
    let keys = shape.columns.filter(\.isKey).map(\.name)
    func key(of row: String) -> String { SQLTable.key(keys, of: row) }
    func columns(_ prefix: String) -> String {
      keys.map { prefix + SQLTable.quoted($0) }.joined(separator: ", ")
    }
    func parameters(after count: Int) -> String {
      keys.indices.map { "$\(count + $0 + 1)" }.joined(separator: ", ")
    }
    let depth = "'flow.depth_\(String(StableHash.hash(table, seed: 0), radix: 16))'"
    let into = "INSERT INTO \(outbox) (entity, operation, key, row)"
    let changedKeys = """
      \(into) SELECT \(entity),
        CASE WHEN (\(columns("t."))) IS NULL THEN 'delete' ELSE 'update' END,
        \(key(of: "k")), to_jsonb(t.*)
      FROM (SELECT \(parameters(after: 1)) WHERE $1 <> 'INSERT'
        UNION SELECT \(parameters(after: 1 + keys.count)) WHERE $1 <> 'DELETE') k (\(columns("")))
      """
    let body = """
      DECLARE flow_depth int := coalesce(nullif(current_setting(\(depth), true), ''), '1');
        flow_row jsonb;
      BEGIN
      \(recordingWithoutNames(keys, into))
        IF TG_OP = 'DELETE' THEN
          \(into) VALUES (\(entity), 'delete', \(key(of: "OLD")), NULL);
        ELSIF TG_OP = 'UPDATE' THEN
          IF \(key(of: "OLD")) <> \(key(of: "NEW")) THEN
            \(into) VALUES (\(entity), 'delete', \(key(of: "OLD")), NULL);
          END IF;
        END IF;
        IF TG_OP <> 'DELETE' THEN
          \(into) VALUES (\(entity), lower(TG_OP), \(key(of: "NEW")), flow_row);
        END IF;
        IF pg_trigger_depth() > flow_depth THEN
          PERFORM set_config(\(depth), pg_trigger_depth()::text, true);
        ELSIF pg_trigger_depth() < flow_depth THEN
          EXECUTE \(SQLTable.literal(changedKeys)) || ' LEFT JOIN ' || \(Self.currentTable)
            || \(SQLTable.literal(" t USING (\(columns("")))"))
            USING TG_OP, \(columns("OLD.")), \(columns("NEW."));
        END IF;
        RETURN NULL;
      END
      """
    // SECURITY DEFINER lets any role that can write to the table also write to the outbox.
    return """
      CREATE FUNCTION \(trigger)() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
      \(formatClauses(shape))AS \(SQLTable.literal(body))
      """
  }

  /// The start of the function, which sets `flow_row`. It handles TRUNCATE, and writes after a key
  /// column has been renamed or dropped, which the flow answers with a new snapshot.
  private func recordingWithoutNames(_ keys: [String], _ into: String) -> String {
    let names = "ARRAY[\(keys.map(SQLTable.literal).joined(separator: ", "))]"
    let pairs = keys.map(SQLTable.literal).map { "\($0), r -> \($0)" }.joined(separator: ", ")
    let deleteAll = """
      \(into) SELECT \(entity), 'delete',
        CASE WHEN r ?& \(names) THEN jsonb_build_object(\(pairs))
          ELSE \(SQLTable.currentKey(of: "r", in: "$1")) END, NULL
      FROM (SELECT to_jsonb(t.*) r FROM\u{20}
      """
    return """
        IF TG_OP = 'TRUNCATE' THEN
          EXECUTE \(SQLTable.literal(deleteAll)) || TG_RELID::regclass || ' t) t' USING TG_RELID;
          RETURN NULL;
        END IF;
        IF TG_OP = 'DELETE' THEN flow_row := to_jsonb(OLD); ELSE flow_row := to_jsonb(NEW); END IF;
        IF NOT flow_row ?& \(names) THEN
          \(into) VALUES (\(entity), lower(TG_OP),
            \(SQLTable.currentKey(of: "flow_row", in: "TG_RELID")),
            CASE WHEN TG_OP <> 'DELETE' THEN flow_row END);
          RETURN NULL;
        END IF;
      """
  }

  /// The statements that set up the capture, to be run in one transaction.
  private func setupStatements(
    _ shape: FlowShape, _ function: String, after number: Int, isRestart: Bool
  ) -> [String] {
    let key = SQLTable.key(shape.columns.filter(\.isKey).map(\.name), of: "t")
    let into = "INSERT INTO \(Self.outbox) (entity, operation, key, row)"
    return [
      """
      CREATE TABLE IF NOT EXISTS \(Self.outbox) (
        number bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, entity text NOT NULL,
        operation text NOT NULL, key jsonb NOT NULL, row jsonb)
      """,
      "SELECT setval('\(Self.outbox)_number_seq', \(max(1, number)), \(number > 0))",
      function,
      """
      CREATE TRIGGER \(trigger) AFTER INSERT OR UPDATE OR DELETE ON \(table)
      FOR EACH ROW EXECUTE FUNCTION \(trigger)()
      """,
      """
      CREATE TRIGGER flow_truncate BEFORE TRUNCATE ON \(table)
      FOR EACH STATEMENT EXECUTE FUNCTION \(trigger)()
      """,
      // Otherwise, a writer with session_replication_role = replica would bypass the capture.
      "ALTER TABLE \(table) ENABLE ALWAYS TRIGGER \(trigger)",
      "\(into) SELECT \(entity), 'truncate', '{}', NULL WHERE \(isRestart)",
      "\(into) SELECT \(entity), 'read', \(key), to_jsonb(t.*) FROM \(table) t",
    ]
  }

  func pendingChanges(_ countMax: Int, _ databases: any Databases) throws(EngineError) -> [Change] {
    try databases.rows(
      "SELECT number, operation, key, row FROM \(Self.outbox) WHERE entity = \(entity)"
        + " ORDER BY number LIMIT \(countMax)", in: family
    ).compactMap { row in
      guard let number = Int(row[0] ?? ""), let word = row[1],
        let operation = Change.Operation(rawValue: word),
        case .object(let key)? = try? JSON(parsing: row[2] ?? "")
      else { return nil }
      var values: [JSON.Member]?
      if case .object(let members)? = try? JSON(parsing: row[3] ?? "") { values = members }
      return Change(number: number, operation, key: key, row: values)
    }
  }

  func acknowledge(_ changes: [Change], _ databases: any Databases) throws(EngineError) {
    let numbers = changes.map { "\($0.number)" }.joined(separator: ", ")
    _ = try databases.run("DELETE FROM \(Self.outbox) WHERE number IN (\(numbers))", in: family)
  }

  func acknowledgedNumber(_ databases: any Databases) throws(EngineError) -> Int {
    if let first = try pendingChanges(1, databases).first { return first.number - 1 }
    return try SQLTable.lastNumber(databases)
  }

  func pendingCount(_ databases: any Databases) throws(EngineError) -> Int {
    let rows = try databases.rows(
      "SELECT count(*) FROM \(Self.outbox) WHERE entity = \(entity)", in: family)
    return Int((rows.first?.first ?? nil) ?? "") ?? 0
  }

  func end(_ databases: any Databases) throws(EngineError) {
    // The user, or the flow of a table with a similar long name, may have a function of this name.
    let own = try databases.rows(
      """
      SELECT 1 FROM pg_proc WHERE oid = to_regprocedure(\(SQLTable.literal(trigger + "()")))
        AND strpos(prosrc, '\(Self.outbox)') > 0 AND strpos(prosrc, \(SQLTable.literal(entity))) > 0
      """, in: family)
    // CASCADE drops the triggers, even if their table has been renamed.
    if !own.isEmpty { _ = try databases.run("DROP FUNCTION \(trigger)() CASCADE", in: family) }
  }
}
