import SQLSyntax

/// The PL/pgSQL condition names for SQLSTATE codes.
///
/// **Source:** PostgreSQL 15, manual, appendix A.
enum ConditionNames {
  /// The SQLSTATE codes for each condition name. A few names have several.
  static let states: [String: [String]] = {
    // Classes 00 to 02 are not errors.
    let reported = SQLState.allCases.filter { $0.rawValue >= "03" }.map {
      (name(of: $0), [$0.rawValue])
    }
    let others = table.split(separator: "\n").map {
      (String($0.dropFirst(6)), [String($0.prefix(5))])
    }
    return Dictionary(reported + others) { ($0 + $1).sorted() }
  }()

  private static func name(of state: SQLState) -> String {
    let words = "\(state)".replacing("SQL", with: "Sql").replacing("JSON", with: "Json").replacing(
      "XML", with: "Xml")
    return words.map { $0.isUppercase ? "_" + $0.lowercased() : String($0) }.joined()
  }

  /// The codes that Loupe never reports itself, each with its name.
  private static let table = """
    03000 sql_statement_not_yet_complete
    08000 connection_exception
    08003 connection_does_not_exist
    08004 sqlserver_rejected_establishment_of_sqlconnection
    08007 transaction_resolution_unknown
    09000 triggered_action_exception
    0B000 invalid_transaction_initiation
    0F000 locator_exception
    0F001 invalid_locator_specification
    0L000 invalid_grantor
    0P000 invalid_role_specification
    0Z000 diagnostics_exception
    22002 null_value_no_indicator_parameter
    39004 null_value_not_allowed
    2200B escape_character_conflict
    2200D invalid_escape_octet
    2200F zero_length_character_string
    2200G most_specific_type_mismatch
    2200L not_an_xml_document
    2200S invalid_xml_comment
    2200T invalid_xml_processing_instruction
    22010 invalid_indicator_parameter_value
    22018 invalid_character_value_for_cast
    22019 invalid_escape_character
    22022 indicator_overflow
    22024 unterminated_c_string
    22027 trim_error
    22030 duplicate_json_object_key_value
    22032 invalid_json_text
    22034 more_than_one_sql_json_item
    22035 no_sql_json_item
    22037 non_unique_keys_in_a_json_object
    2203D too_many_json_array_elements
    2203E too_many_json_object_members
    2203F sql_json_scalar_required
    2203G sql_json_item_cannot_be_cast_to_target_type
    22P01 floating_point_exception
    22P06 nonstandard_use_of_escape_character
    22P07 datum_version_mismatch
    23001 restrict_violation
    25000 invalid_transaction_state
    25002 branch_transaction_already_active
    25003 inappropriate_access_mode_for_branch_transaction
    25004 inappropriate_isolation_level_for_branch_transaction
    25005 no_active_sql_transaction_for_branch_transaction
    25007 schema_and_data_statement_mixing_not_supported
    25008 held_cursor_requires_same_isolation_level
    2B000 dependent_privilege_descriptors_still_exist
    2F000 sql_routine_exception
    2F002 modifying_sql_data_not_permitted
    38002 modifying_sql_data_not_permitted
    2F003 prohibited_sql_statement_attempted
    38003 prohibited_sql_statement_attempted
    2F004 reading_sql_data_not_permitted
    38004 reading_sql_data_not_permitted
    38000 external_routine_exception
    38001 containing_sql_not_permitted
    39001 invalid_sqlstate_returned
    39P02 srf_protocol_violated
    39P03 event_trigger_protocol_violated
    3B000 savepoint_exception
    40000 transaction_rollback
    40002 transaction_integrity_constraint_violation
    42000 syntax_error_or_access_rule_violation
    42611 invalid_column_definition
    42P08 ambiguous_parameter
    42P12 invalid_database_definition
    42P14 invalid_prepared_statement_definition
    42P15 invalid_schema_definition
    53000 insufficient_resources
    53400 configuration_limit_exceeded
    55P04 unsafe_new_enum_value_usage
    57000 operator_intervention
    57P02 crash_shutdown
    57P04 database_dropped
    58000 system_error
    58P02 duplicate_file
    72000 snapshot_too_old
    F0000 config_file_error
    F0001 lock_file_exists
    HV000 fdw_error
    HV001 fdw_out_of_memory
    HV002 fdw_dynamic_parameter_value_needed
    HV004 fdw_invalid_data_type
    HV005 fdw_column_name_not_found
    HV006 fdw_invalid_data_type_descriptors
    HV007 fdw_invalid_column_name
    HV008 fdw_invalid_column_number
    HV009 fdw_invalid_use_of_null_pointer
    HV00A fdw_invalid_string_format
    HV00B fdw_invalid_handle
    HV00C fdw_invalid_option_index
    HV00D fdw_invalid_option_name
    HV00J fdw_option_name_not_found
    HV00K fdw_reply_handle
    HV00L fdw_unable_to_create_execution
    HV00M fdw_unable_to_create_reply
    HV00N fdw_unable_to_establish_connection
    HV00P fdw_no_schemas
    HV00Q fdw_schema_not_found
    HV00R fdw_table_not_found
    HV010 fdw_function_sequence_error
    HV014 fdw_too_many_handles
    HV021 fdw_inconsistent_descriptor_information
    HV024 fdw_invalid_attribute_value
    HV090 fdw_invalid_string_length_or_buffer_length
    HV091 fdw_invalid_descriptor_field_identifier
    P0000 plpgsql_error
    XX002 index_corrupted
    """
}
