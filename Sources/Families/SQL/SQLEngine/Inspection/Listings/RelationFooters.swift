/// The queries for the lines under the columns of `\d NAME`, in psql's order.
///
/// Each reads the relations `r` of ``RelationDescription``. A row has the relation, a number and a
/// name to sort by, the title of its section if it has one, and the line. Columns that older
/// servers lack are read through `to_jsonb`.
struct RelationFooters {
  let isLong: Bool

  var queries: [String] {
    [
      partitionOf, isLong ? partitionConstraint : nil, partitionKey, sequenceOwner, indexSummary,
      indexes, checks, foreignKeys, references, policies, noPolicies, statistics,
      rules(ofViews: false), publications, isLong ? viewDefinition : nil, rules(ofViews: true),
      triggers, server, parents, isLong ? children : nil, childCount, typed,
      isLong ? replicaIdentity : nil, tablespace, isLong ? accessMethod : nil,
      isLong ? options : nil,
    ].compactMap(\.self)
  }

  private func line(_ text: String, from rest: String = "") -> String {
    "SELECT id, 0, '', NULL, \(text) FROM r \(rest)"
  }

  private var partitionOf: String {
    line(
      "concat_ws(' ', 'Partition of:', inhparent::regclass, pg_get_expr(relpartbound, id))",
      from: "JOIN pg_inherits ON inhrelid = id WHERE relispartition")
  }

  private var partitionConstraint: String {
    line(
      "coalesce('Partition constraint: ' || pg_get_partition_constraintdef(id), "
        + "'No partition constraint')", from: "WHERE relispartition")
  }

  private var partitionKey: String {
    line("'Partition key: ' || pg_get_partkeydef(id)", from: "WHERE kind = 'p'")
  }

  private var sequenceOwner: String {
    line(
      """
      format('%s: %I.%I.%I', CASE deptype WHEN 'a' THEN 'Owned by'
        ELSE 'Sequence for identity column' END, s.nspname, t.relname, attname)
      """,
      from: """
        JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = id
        JOIN pg_class t ON t.oid = refobjid JOIN pg_namespace s ON s.oid = t.relnamespace
        JOIN pg_attribute ON attrelid = t.oid AND attnum = refobjsubid
        WHERE kind = 'S' AND refclassid = 'pg_class'::regclass AND deptype IN ('a', 'i')
        """)
  }

  private static let indexConstraint = """
    LEFT JOIN pg_constraint k ON conrelid = indrelid AND conindid = indexrelid
      AND contype IN ('p', 'u', 'x')
    """

  private var indexSummary: String {
    line(
      """
      concat_ws(', ', CASE WHEN indisprimary THEN 'primary key' WHEN indisunique THEN 'unique' ||
          CASE to_jsonb(i) ->> 'indnullsnotdistinct' WHEN 'true' THEN ' nulls not distinct'
          ELSE '' END END,
        amname, format('for table "%s.%s"', nspname, t.relname),
        'predicate (' || pg_get_expr(indpred, indrelid, true) || ')',
        CASE WHEN indisclustered THEN 'clustered' END, CASE WHEN NOT indisvalid THEN 'invalid' END,
        CASE WHEN condeferrable THEN 'deferrable' END,
        CASE WHEN condeferred THEN 'initially deferred' END,
        CASE WHEN indisreplident THEN 'replica identity' END)
      """,
      from: """
        JOIN pg_index i ON indexrelid = id JOIN pg_class t ON t.oid = indrelid
        JOIN pg_am a ON a.oid = r.relam \(Self.indexConstraint)
        """)
  }

  private var indexes: String {
    """
    SELECT id, (NOT indisprimary)::int, x.relname, 'Indexes:', concat('"', x.relname, '" ',
      CASE WHEN contype = 'x' THEN pg_get_constraintdef(k.oid, true) ELSE concat(
        CASE WHEN indisprimary THEN 'PRIMARY KEY, ' WHEN contype = 'u' THEN 'UNIQUE CONSTRAINT, '
          WHEN indisunique THEN 'UNIQUE, ' END,
        regexp_replace(pg_get_indexdef(indexrelid, 0, true), '^.*? USING ', ''),
        CASE WHEN condeferrable THEN ' DEFERRABLE' END,
        CASE WHEN condeferred THEN ' INITIALLY DEFERRED' END) END,
      CASE WHEN indisclustered THEN ' CLUSTER' END, CASE WHEN NOT indisvalid THEN ' INVALID' END,
      CASE WHEN indisreplident THEN ' REPLICA IDENTITY' END,
      (SELECT ', tablespace "' || spcname || '"' FROM pg_tablespace WHERE oid = x.reltablespace))
    FROM r JOIN pg_index ON indrelid = id JOIN pg_class x ON x.oid = indexrelid
      \(Self.indexConstraint)
    """
  }

  private var checks: String {
    """
    SELECT id, 0, conname, 'Check constraints:',
      format('"%s" %s', conname, pg_get_constraintdef(k.oid, true))
    FROM r JOIN pg_constraint k ON conrelid = id AND contype = 'c'
    """
  }

  /// A partition also has the foreign keys of its ancestors.
  private static let withAncestors = """
    (SELECT id, id AS ancestor FROM r UNION SELECT id, pg_partition_ancestors(id)::oid FROM r
      WHERE relispartition) AS ancestors
    """

  private var foreignKeys: String {
    """
    SELECT id, (ancestor <> id)::int, conname, 'Foreign-key constraints:',
      concat(CASE WHEN ancestor <> id THEN 'TABLE "' || conrelid::regclass::text || '" CONSTRAINT '
        END, '"', conname, '" ', pg_get_constraintdef(k.oid, true))
    FROM \(Self.withAncestors) JOIN pg_constraint k ON conrelid = ancestor
    WHERE contype = 'f' AND conparentid = 0
    """
  }

  private var references: String {
    """
    SELECT id, 0, conname, 'Referenced by:', format('TABLE "%s" CONSTRAINT "%s" %s',
      conrelid::regclass, conname, pg_get_constraintdef(k.oid, true))
    FROM \(Self.withAncestors) JOIN pg_constraint k ON confrelid = ancestor
    WHERE contype = 'f' AND conparentid = 0
    """
  }

  private var policies: String {
    """
    SELECT id, 0, polname, CASE WHEN NOT relrowsecurity THEN 'Policies (row security disabled):'
        WHEN relforcerowsecurity THEN 'Policies (forced row security enabled):'
        ELSE 'Policies:' END,
      concat_ws(E'\\n      ', concat('POLICY "', polname, '"',
          CASE WHEN NOT polpermissive THEN ' AS RESTRICTIVE' END,
          ' FOR ' || CASE polcmd::text WHEN 'r' THEN 'SELECT' WHEN 'a' THEN 'INSERT'
            WHEN 'w' THEN 'UPDATE' WHEN 'd' THEN 'DELETE' END),
        (SELECT 'TO ' || string_agg(rolname::text, ',' ORDER BY rolname) FROM pg_roles
          WHERE oid = ANY (polroles)),
        'USING (' || pg_get_expr(polqual, id) || ')',
        'WITH CHECK (' || pg_get_expr(polwithcheck, id) || ')')
    FROM r JOIN pg_policy ON polrelid = id
    """
  }

  private var noPolicies: String {
    line(
      "concat('Policies (', CASE WHEN relforcerowsecurity THEN 'forced ' END, "
        + "'row security enabled): (none)')",
      from: "WHERE relrowsecurity AND id NOT IN (SELECT polrelid FROM pg_policy)")
  }

  private var statistics: String {
    """
    SELECT id, 0, stxname, 'Statistics objects:',
      format('"%s.%s"%s', stxnamespace::regnamespace, stxname,
        substring(pg_get_statisticsobjdef(s.oid) FROM '^CREATE STATISTICS \\S+(.*)'))
    FROM r JOIN pg_statistic_ext s ON stxrelid = id
    """
  }

  /// psql lists a view's rules only in the long form.
  private func rules(ofViews: Bool) -> String? {
    guard isLong || !ofViews else { return nil }
    return """
      SELECT id, strpos('ODAR', ev_enabled::text), rulename, CASE ev_enabled::text
          WHEN 'O' THEN 'Rules:' WHEN 'D' THEN 'Disabled rules:'
          WHEN 'A' THEN 'Rules firing always:' ELSE 'Rules firing on replica only:' END,
        rtrim(substr(pg_get_ruledef(w.oid, true), length('CREATE RULE ') + 1), ';')
      FROM r JOIN pg_rewrite w ON ev_class = id
      WHERE rulename <> '_RETURN' AND kind \(ofViews ? "=" : "<>") 'v'
      """
  }

  private var publications: String {
    """
    SELECT id, 0, pubname, 'Publications:',
      concat('"', pubname, '"', ' WHERE ' || (to_jsonb(p) ->> 'rowfilter'))
    FROM r JOIN pg_publication_tables p ON schemaname = nspname AND tablename = relname
    """
  }

  private var viewDefinition: String {
    line("E'View definition:\\n' || pg_get_viewdef(id, true)", from: "WHERE kind IN ('v', 'm')")
  }

  /// A partition's copy of a trigger names the table that it came from.
  private var triggers: String {
    """
    SELECT id, CASE WHEN tgisinternal AND tgenabled = 'D' THEN 3
        ELSE strpos('OD.AR', tgenabled::text) END, tgname,
      CASE tgenabled::text WHEN 'O' THEN 'Triggers:' WHEN 'A' THEN 'Triggers firing always:'
        WHEN 'R' THEN 'Triggers firing on replica only:'
        ELSE CASE WHEN tgisinternal THEN 'Disabled internal triggers:'
          ELSE 'Disabled user triggers:' END END,
      concat(regexp_replace(pg_get_triggerdef(t.oid, true), '^.*? TRIGGER ', ''),
        (SELECT ', ON TABLE ' || tgrelid::regclass::text FROM pg_trigger
          WHERE tgname = t.tgname AND tgparentid = 0 AND t.tgparentid <> 0
            AND tgrelid IN (SELECT pg_partition_ancestors(id)::oid) LIMIT 1))
    FROM r JOIN pg_trigger t ON tgrelid = id
    WHERE NOT tgisinternal OR tgenabled = 'D' OR tgparentid <> 0 AND tgconstraint = 0
    """
  }

  private var server: String {
    line(
      """
      concat('Server: ', srvname, E'\\nFDW options: (' || (SELECT string_agg(format('%I %L',
        option_name, option_value), ', ') FROM pg_options_to_table(ftoptions)) || ')')
      """,
      from: "JOIN pg_foreign_table ON ftrelid = id JOIN pg_foreign_server s ON s.oid = ftserver")
  }

  private var parents: String {
    line(
      """
      (SELECT 'Inherits: ' || string_agg(inhparent::regclass::text, E',\\n          '
        ORDER BY inhseqno) FROM pg_inherits WHERE inhrelid = id)
      """, from: "WHERE NOT relispartition")
  }

  private var children: String {
    line(
      """
      (SELECT title || string_agg(concat(inhrelid::regclass, ' ' || bound,
          CASE WHEN relkind IN ('p', 'I') THEN ', PARTITIONED' END),
          E',\\n' || repeat(' ', length(title))
          ORDER BY bound = 'DEFAULT', inhrelid::regclass::text)
        FROM (SELECT inhrelid, relkind, pg_get_expr(relpartbound, oid) AS bound
          FROM pg_inherits JOIN pg_class ON oid = inhrelid WHERE inhparent = id) AS heirs)
      """,
      from: """
        , LATERAL (SELECT CASE WHEN kind IN ('p', 'I') THEN 'Partitions: ' ELSE 'Child tables: '
          END) AS own (title)
        """)
  }

  private var childCount: String {
    line(
      """
      CASE WHEN count > 0 AND \(!isLong) THEN format('Number of %s: %s (Use %sd+ to list them.)',
          CASE WHEN kind IN ('p', 'I') THEN 'partitions' ELSE 'child tables' END, count, chr(92))
        WHEN count = 0 AND kind IN ('p', 'I') THEN 'Number of partitions: 0' END
      """, from: ", LATERAL (SELECT count(*) FROM pg_inherits WHERE inhparent = id) AS own (count)")
  }

  private var typed: String {
    line("'Typed table of type: ' || reloftype::regtype::text", from: "WHERE reloftype <> 0")
  }

  private var replicaIdentity: String {
    line(
      "'Replica Identity: ' || CASE relreplident::text WHEN 'f' THEN 'FULL' WHEN 'n' THEN "
        + "'NOTHING' END", from: "WHERE kind = 'r' AND nspname <> 'pg_catalog'")
  }

  private var tablespace: String {
    line(
      "format('Tablespace: \"%s\"', spcname)",
      from: "JOIN pg_tablespace s ON s.oid = reltablespace")
  }

  private var accessMethod: String {
    line(
      "'Access method: ' || amname", from: "JOIN pg_am a ON a.oid = relam WHERE kind <> 'i'")
  }

  private var options: String {
    line("'Options: ' || nullif(array_to_string(reloptions, ', '), '')")
  }
}
