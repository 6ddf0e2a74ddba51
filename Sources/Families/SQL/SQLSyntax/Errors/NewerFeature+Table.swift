/// The features of PostgreSQL 16 to 18 and of missing extensions that get a hint. Each line has
/// five fields:
///
///     version or extension | kind | patterns, separated by semicolons | title | advice
///
/// | Kind | A pattern is |
/// | --- | --- |
/// | `function`, `view`, `type`, `setting`, `role`, `collation`, `option` | An unknown name |
/// | `message` | A part of the message in lowercase, and after `&` a part of the statement |
/// | `syntax` | The tokens around a syntax error, with `^` before the token that failed |
///
/// Among tokens, `a/b` is a choice, `a*` a prefix, `_` any token, `…` any number of tokens, `'` a
/// string, `1_0` a number with an underscore, and `$` the end of the statement. Without a title,
/// the hint names the kind and the pattern.
extension NewerFeature {
  static let table = [version16, version17, version18, extensions].joined(separator: "\n")

  private static let extensions = """
    postgis|message|function st_;function postgis_;function addgeometrycolumn(|This function|
    postgis|type|geometry;geography||
    cube|type|cube||
    seg|type|seg||
    earthdistance|function|ll_to_earth;earth_distance;earth_box||
    timescaledb|function|create_hypertable;time_bucket;add_retention_policy;\
    add_compression_policy;show_chunks||PARTITION BY and date_bin() are built in.
    pg_cron|message|schema "cron" does not;relation "cron.|The schema cron|
    pg_partman|message|schema "partman" does not;relation "partman.|The schema partman|
    dblink|message|function dblink|This function|
    hypopg|message|function hypopg|This function|
    amcheck|function|bt_index_check;bt_index_parent_check;verify_heapam||
    pg_walinspect|function|pg_get_wal_record_info;pg_get_wal_records_info;pg_get_wal_stats||\
    \\view sql.wal shows the records.
    pgrowlocks|function|pgrowlocks||\\view sql.locks shows row locks.
    pg_surgery|function|heap_force_kill;heap_force_freeze||
    """

  private static let version16 = """
    16|syntax|^ 0x*/0o*/0b*|Support for hexadecimal, octal and binary integers|\
    Write the number in decimal.
    16|syntax|^ 1_0|Support for underscores in numbers|Remove the underscores.
    16|syntax|is ^ json;is not ^ json|IS JSON|\
    Cast the text to jsonb; the cast fails if it is invalid.
    16|syntax|json_object ( … ^ :/value/returning/absent/null/with/format|\
    The SQL/JSON form of json_object|Use json_build_object(key, value, …).
    16|syntax|grant … with ^ inherit/set;grant … with admin ^ true/false;\
    revoke inherit/set ^ option|Support for the options INHERIT and SET of a role membership|
    16|syntax|create … table … ^ storage plain/external/extended/main/default|\
    STORAGE in a column definition|Use ALTER TABLE … ALTER COLUMN … SET STORAGE.
    16|syntax|set storage ^ default|SET STORAGE DEFAULT|
    16|syntax|reindex … database/system ^ $|REINDEX without the name of the database|
    16|message|column "system_user" does not|SYSTEM_USER|Use session_user.
    16|function|any_value||Use min(), max() or (array_agg(…))[1].
    16|function|json_array||Use json_build_array().
    16|function|json_arrayagg;json_agg_strict;jsonb_agg_strict||Use json_agg() or jsonb_agg().
    16|function|json_objectagg;json_object_agg_strict;json_object_agg_unique;\
    json_object_agg_unique_strict;jsonb_object_agg_strict;jsonb_object_agg_unique;\
    jsonb_object_agg_unique_strict||Use json_object_agg() or jsonb_object_agg().
    16|function|array_sample;array_shuffle||Use ARRAY(SELECT unnest(…) ORDER BY random()).
    16|function|date_add;date_subtract||Add or subtract the interval with + or -.
    16|function|pg_input_is_valid;pg_input_error_info||\
    Cast the value in a PL/pgSQL block that has an exception handler.
    16|function|random_normal;erf;erfc;pg_split_walfile_name;pg_log_standby_snapshot;\
    pg_stat_get_backend_subxact||
    16|view|pg_stat_io||
    16|role|pg_create_subscription;pg_use_reserved_connections||
    16|collation|unicode||Use the collation "und-x-icu".
    16|option|generic_plan|EXPLAIN (GENERIC_PLAN)|Use PREPARE and EXPLAIN EXECUTE.
    16|option|buffer_usage_limit;process_main;skip_database_stats;only_database_stats;icu_rules||
    16|message|option "default" not recognized|The option DEFAULT of COPY|
    16|setting|createrole_self_grant;debug_parallel_query;enable_presorted_aggregate;\
    icu_validation_level;reserved_connections;scram_iterations;vacuum_buffer_usage_limit||
    """

  private static let version17 = """
    17|syntax|merge … ^ returning|MERGE … RETURNING|Use INSERT … ON CONFLICT … RETURNING.
    17|syntax|not matched ^ by|WHEN NOT MATCHED BY SOURCE or BY TARGET|\
    BY TARGET is the default. For BY SOURCE, run a separate UPDATE or DELETE.
    17|syntax|at ^ local;^ at local|AT LOCAL|Use AT TIME ZONE current_setting('TimeZone').
    17|syntax|alter … set ^ expression|ALTER COLUMN … SET EXPRESSION|\
    Drop the column and add it again.
    17|syntax|set statistics ^ default|SET STATISTICS DEFAULT|Use SET STATISTICS -1.
    17|syntax|set access method ^ default|SET ACCESS METHOD DEFAULT|
    17|message|of jsonpath input&.integer();of jsonpath input&.bigint();\
    of jsonpath input&.boolean();of jsonpath input&.decimal(;of jsonpath input&.number();\
    of jsonpath input&.string();of jsonpath input&.date();of jsonpath input&.time|\
    This jsonpath method|Use .double() or .datetime(), or cast the result.
    17|function|json_table||Use jsonb_to_recordset() or jsonb_path_query().
    17|function|json_value;json_query||Use jsonb_path_query_first().
    17|function|json_exists||Use jsonb_path_exists().
    17|function|json_scalar||Use to_json().
    17|function|json_serialize||Cast the value to text.
    17|function|to_bin;to_oct||For binary digits, cast the number to bit(n).
    17|function|merge_action;pg_basetype;to_regtypemod;xmltext;unicode_assigned;unicode_version;\
    icu_unicode_version;pg_column_toast_chunk_id;pg_sync_replication_slots||
    17|message|function random(integer, ;function random(bigint, ;function random(numeric, |\
    random(min, max)|For integers, use floor(random() * (max - min + 1)) + min.
    17|message|type interval: "infinity";type interval: "-infinity";type interval: "+infinity"|\
    Support for infinite intervals|
    17|message|privilege type "maintain";privilege type: "maintain"|The MAINTAIN privilege|
    17|view|pg_stat_checkpointer;pg_wait_events||
    17|role|pg_maintain||
    17|collation|pg_c_utf8||Use the collation "C".
    17|option|on_error;log_verbosity;serialize;memory;builtin_locale||
    17|setting|transaction_timeout||Use statement_timeout and idle_in_transaction_session_timeout.
    17|setting|allow_alter_system;enable_group_by_reordering;event_triggers;io_combine_limit;\
    summarize_wal;sync_replication_slots;synchronized_standby_slots||
    """

  private static let version18 = """
    18|syntax|generated always as … ) ^ _;generated always as … ) ^ $|\
    Support for virtual generated columns|Add STORED after the expression.
    18|syntax|^ without overlaps|WITHOUT OVERLAPS|\
    Use EXCLUDE USING gist (key WITH =, period WITH &&).
    18|syntax|foreign key … period ^ _|PERIOD in a foreign key|
    18|syntax|^ enforced;^ not enforced|Support for ENFORCED and NOT ENFORCED|\
    NOT VALID skips the check of existing rows.
    18|syntax|table … constraint _ ^ not null _;table … ,/(/add ^ not null _|\
    NOT NULL as a table constraint|Put NOT NULL in the column's definition, or use SET NOT NULL.
    18|syntax|returning ^ with|RETURNING WITH (OLD AS …, NEW AS …)|
    18|syntax|vacuum/analyze … ^ only|ONLY in VACUUM and ANALYZE|
    18|syntax|default privileges … on ^ large|Support for default privileges on large objects|
    18|message|from-clause entry for table "old"&returning;\
    from-clause entry for table "new"&returning|\
    Support for OLD and NEW in RETURNING|
    18|function|array_sort||Use ARRAY(SELECT unnest(…) ORDER BY 1).
    18|function|casefold||Use lower().
    18|function|array_reverse;crc32;crc32c;gamma;lgamma;pg_get_acl;has_largeobject_privilege;\
    pg_restore_relation_stats;pg_restore_attribute_stats;pg_clear_relation_stats;\
    pg_clear_attribute_stats;pg_get_loaded_modules;pg_stat_get_backend_io||
    18|message|function reverse(bytea);function min(bytea);function max(bytea);\
    function min(record);function max(record)|This overload of the function|
    18|message|function jsonb_strip_nulls(jsonb, boolean);function json_strip_nulls(json, boolean);\
    function jsonb_strip_nulls(unknown, boolean)|The argument strip_in_arrays|
    18|message|cannot cast type bytea to integer;cannot cast type bytea to bigint;\
    cannot cast type integer to bytea;cannot cast type bigint to bytea|\
    Support for casts between integers and bytea|
    18|view|pg_aios||
    18|role|pg_signal_autovacuum_worker||
    18|collation|pg_unicode_fast||Use the collation "C".
    18|option|reject_limit||
    18|setting|enable_distinct_reordering;enable_self_join_elimination;extension_control_path;\
    file_copy_method;io_method;io_workers;log_lock_failures;md5_password_warnings;\
    track_cost_delay_timing;vacuum_truncate||
    """
}
