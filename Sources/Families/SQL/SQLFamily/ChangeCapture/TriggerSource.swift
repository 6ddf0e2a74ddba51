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

  let family = "sql"
  let method: ChangeFlow.Capture? = .trigger
  let methodDescription = "a trigger"
  let table: String

  private var name: String { "flow_" + FlowShape(table: table).plainName }
  private var trigger: String { SQLTable.quoted(name) }
  private var entity: String { SQLTable.literal(table) }

  func isCapturing(_ databases: any Databases) throws(EngineError) -> Bool {
    try !databases.rows(
      "SELECT 1 FROM pg_trigger WHERE tgname = \(SQLTable.literal(name))"
        + " AND tgrelid = \(entity)::regclass", in: family
    ).isEmpty
  }

  func shape(_ databases: any Databases) throws(EngineError) -> FlowShape {
    try SQLTable(name: table).shape(databases)
  }

  func begin(_ shape: FlowShape, isResnapshot: Bool, _ databases: any Databases) throws(EngineError)
  {
    if try isCapturing(databases) { return }
    let number = try SQLTable.lastNumber(databases)
    _ = try databases.run("BEGIN", in: family)
    do throws(EngineError) {
      for statement in setupStatements(shape, after: number, isRestart: isResnapshot) {
        _ = try databases.run(statement, in: family)
      }
      _ = try databases.run("COMMIT", in: family)
    } catch {
      _ = try? databases.run("ROLLBACK", in: family)
      throw error
    }
  }

  /// The statements that set up the capture, to be run in one transaction.
  private func setupStatements(_ shape: FlowShape, after number: Int, isRestart: Bool) -> [String] {
    let keys = shape.columns.filter(\.isKey).map(\.name)
    func key(of row: String) -> String { SQLTable.key(keys, of: row) }
    let into = "INSERT INTO \(Self.outbox) (entity, operation, key, row)"
    let body = """
      BEGIN
        IF TG_OP = 'TRUNCATE' THEN
          \(into) SELECT \(entity), 'delete', \(key(of: "t")), NULL FROM \(table) t;
          RETURN NULL;
        END IF;
        IF TG_OP = 'DELETE' THEN
          \(into) VALUES (\(entity), 'delete', \(key(of: "OLD")), NULL);
          RETURN NULL;
        END IF;
        IF TG_OP = 'UPDATE' THEN
          IF \(key(of: "OLD")) <> \(key(of: "NEW")) THEN
            \(into) VALUES (\(entity), 'delete', \(key(of: "OLD")), NULL);
          END IF;
        END IF;
        \(into) VALUES (\(entity), lower(TG_OP), \(key(of: "NEW")), to_jsonb(NEW));
        RETURN NULL;
      END
      """
    return [
      """
      CREATE TABLE IF NOT EXISTS \(Self.outbox) (
        number bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, entity text NOT NULL,
        operation text NOT NULL, key jsonb NOT NULL, row jsonb)
      """,
      "SELECT setval('\(Self.outbox)_number_seq', \(max(1, number)), \(number > 0))",
      // SECURITY DEFINER lets any role that can write to the table also write to the outbox.
      """
      CREATE OR REPLACE FUNCTION \(trigger)() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
      AS \(SQLTable.literal(body))
      """,
      """
      CREATE TRIGGER \(trigger) AFTER INSERT OR UPDATE OR DELETE ON \(table)
      FOR EACH ROW EXECUTE FUNCTION \(trigger)()
      """,
      """
      CREATE TRIGGER flow_truncate BEFORE TRUNCATE ON \(table)
      FOR EACH STATEMENT EXECUTE FUNCTION \(trigger)()
      """,
      "\(into) SELECT \(entity), 'truncate', '{}', NULL WHERE \(isRestart)",
      "\(into) SELECT \(entity), 'read', \(key(of: "t")), to_jsonb(t.*) FROM \(table) t",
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
    _ = try databases.run("DROP TRIGGER IF EXISTS \(trigger) ON \(table)", in: family)
    _ = try databases.run("DROP TRIGGER IF EXISTS flow_truncate ON \(table)", in: family)
    _ = try databases.run("DROP FUNCTION IF EXISTS \(trigger)()", in: family)
  }
}
