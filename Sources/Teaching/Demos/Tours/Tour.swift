/// A built-in script of the start menu, which `\play NAME` plays line by line.
package struct Tour: Sendable {
  /// One screen of a tour.
  package struct Step: Sendable {
    /// The line that leads to it; empty for the first screen.
    package var line: String
    /// Explains what is on the screen, within two lines of a small window.
    package var caption: String
    /// The views that the caption is about, which get room first.
    package var subjects: [String]

    init(_ line: String, about subjects: String..., says caption: String) {
      self.line = line
      self.caption = caption
      self.subjects = subjects
    }
  }

  package var name: String
  package var title: String
  package var family: String
  /// The lines that run at once, so that the first screen has something to show.
  package var setup: [String]
  package var steps: [Step]

  /// Each caption follows its line, so it is shown with that line's result.
  package var script: String {
    steps.map { ($0.line.isEmpty ? "" : $0.line + "\n") + "# " + $0.caption }.joined(
      separator: "\n")
  }

  package static let all: [Tour] = [shop, failover, isolation, compaction]

  private static let shop = Tour(
    name: "shop", title: "Query a shop in PostgreSQL, and watch rows, index and log",
    family: "sql", setup: [#"\sample shop"#],
    steps: [
      Step(
        "", about: "mvcc", "wal",
        says: "The panes show a small shop's row versions (MVCC) and its write-ahead log (WAL). "
          + "Press Enter to run the line below."),
      Step(
        "SELECT name, price FROM products WHERE id = 2;", about: "mvcc",
        says: "The query read one row version, which is marked with ›."),
      Step(#"\why"#, says: #"\why explains how the last statement was executed."#),
      Step(
        "UPDATE products SET price = 14.50 WHERE id = 2;", about: "mvcc", "wal",
        says: "The update wrote a new row version and kept the old one (MVCC). The WAL has the "
          + "change and its commit, both on disk."),
      Step(
        "INSERT INTO products VALUES (11, 'Almanac', 'books', 30, 5) ON CONFLICT DO NOTHING;",
        about: "btree", "wal",
        says: "The insert added key 11 to the B-tree index, and a record to the WAL."),
      Step(
        #"\crash"#,
        says: "That was a power failure. Recovery has replayed the WAL."),
      Step(
        "SELECT name, price FROM products WHERE id IN (2, 11);", about: "mvcc",
        says: "Both changes were committed, so both have survived. Press Esc to try your own "
          + #"queries. Next tour: \play failover"#),
    ])

  private static let failover = Tour(
    name: "failover", title: "Cut off a MongoDB primary, and lose a write", family: "doc",
    setup: [#"\topology cluster"#, "db.createCollection('pay')", #"\partition n1"#],
    steps: [
      Step(
        "", about: "cluster",
        says: "The network has just cut n1 off, but n1 is still the primary. Will a payment that "
          + "it acknowledges survive?"),
      Step(
        "db.pay.insertOne({_id: 1}, {writeConcern: {w: 1}})", about: "cluster",
        says: "With w: 1, n1 acknowledged the payment without waiting for a replica. Only its "
          + "oplog has the entry."),
      Step(
        #"\play"#, about: "cluster",
        says: "The clock runs. After 10 seconds without a heartbeat, the election timers of n2 "
          + "and n3 expire, and they elect a new primary."),
      Step(#"\play off"#, about: "cluster", says: "The clock is paused."),
      Step(
        #"\advance 15s"#, about: "cluster",
        says: "The majority has a new primary. n1 has stepped down, because it cannot reach a "
          + "majority."),
      Step(
        #"db.pay.insertOne({_id: 2}, {writeConcern: {w: "majority"}})"#, about: "cluster",
        says: "The new primary acknowledged payment 2 once a majority had it."),
      Step(
        #"\heal"#, about: "cluster",
        says: "The network is repaired. n1 still has payment 1, which the new primary lacks."),
      Step(
        #"\advance 5s"#, about: "cluster",
        says: "n1 has rolled back payment 1, and copied the new primary's oplog."),
      Step(
        "db.pay.find()", about: "cluster",
        says: #"Both payments were acknowledged, but payment 1 is lost. \learn write-concern "#
          + #"explains why. Next tour: \play isolation"#),
    ])

  private static let isolation = Tour(
    name: "isolation", title: "Two buyers, one item: read committed beside serializable",
    family: "sql",
    setup: [
      "CREATE TABLE IF NOT EXISTS last_item AS SELECT 1 AS stock;",
      #"\compare "read committed" vs serializable"#,
    ],
    steps: [
      Step("", says: "One item is in stock. Each line will run under both isolation levels."),
      Step("sql/A BEGIN;", says: "Buyer A has begun a transaction."),
      Step("sql/A SELECT stock FROM last_item;", says: "A sees one item in stock."),
      Step("sql/B BEGIN;", says: "Buyer B has begun a transaction in another session."),
      Step("sql/B SELECT stock FROM last_item;", says: "B sees the same item."),
      Step(
        "sql/A UPDATE last_item SET stock = 0;", about: "mvcc",
        says: "A has bought it, which wrote a new row version on each side."),
      Step(
        "sql/A COMMIT;",
        says: "A has committed. B read a stock of 1 before that. Can B still buy the item?"),
      Step(
        "sql/B UPDATE last_item SET stock = 0;",
        says: "Read committed allowed B's update. Serializable refused it, because the row had "
          + "changed since B's snapshot."),
      Step(
        "sql/B COMMIT;",
        says: "Read committed sold one item twice: a lost update. Under serializable, B's "
          + "transaction rolled back."),
      Step(
        #"\compare off"#,
        says: #"The verdict names the steps that prove it. \learn lost-updates shows other ways "#
          + #"to prevent it. Next tour: \play compaction"#),
    ])

  private static let compaction = Tour(
    name: "compaction", title: "Follow a Cassandra write from the ring to the disk",
    family: "cql",
    setup: [
      #"\topology cluster nodes=4 tokens=1"#,
      "CREATE KEYSPACE IF NOT EXISTS tour WITH replication = "
        + "{'class': 'SimpleStrategy', 'replication_factor': 3};",
      "CREATE TABLE IF NOT EXISTS tour.cart (id int PRIMARY KEY, qty int) "
        + "WITH loupe_memtable_rows = 4 "
        + "AND compaction = {'class': 'SizeTieredCompactionStrategy', 'min_threshold': 2};",
      #"\panes ring wal memtable"#, "CONSISTENCY QUORUM;",
    ],
    steps: [
      Step(
        "",
        says: "Four nodes stand on a ring. Loupe's own table option makes each memtable hold "
          + "only four rows, so that you can watch it fill."),
      write(
        1, to: 1,
        "The key's token is ◆. The next three nodes clockwise are its replicas. Each has put the "
          + "write in its commit log and its memtable."),
      Step(
        #"\advance 1s"#,
        says: "Each replica has synced its commit log, so the write is on disk now. Loupe does "
          + "that every second."),
      write(2, to: 7, "Key 7 has another token, and so its walk meets other replicas."),
      write(3, to: 5, "The log is in the order of arrival, but a memtable is sorted by token."),
      write(4, to: 2, "n4 has flushed its full memtable to an immutable file, an SSTable."),
      write(5, to: 6, "Each node flushes when its own memtable is full."),
      write(6, to: 3, "New writes go to an empty memtable."),
      write(7, to: 9, "The SSTables do not change."),
      write(8, to: 12, "One memtable is almost full again."),
      write(9, to: 1, "Key 1 has a new value. SSTables cannot change, so the old one stays: ✗."),
      write(
        10, to: 3,
        #"Compaction has merged n1's two SSTables, and dropped the old value. \learn "#
          + "inside-the-lsm-tree explains this design. Press Esc to leave."),
    ])

  private static func write(_ quantity: Int, to key: Int, _ caption: String) -> Step {
    Step("UPDATE tour.cart SET qty = \(quantity) WHERE id = \(key);", says: caption)
  }
}
