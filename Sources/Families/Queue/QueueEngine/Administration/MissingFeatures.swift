import EngineAPI

/// The commands, exchange types and policy keys of RabbitMQ that Loupe refuses with an explanation.
enum MissingFeatures {
  private static let commands: KeyValuePairs<String, String> = [
    "a command of RabbitMQ": """
    alarms await_online_nodes certificates check_certificate_expiration check_port_connectivity
    check_port_listener check_protocol_listener cipher_suites clear_global_parameter clear_parameter
    clear_topic_permissions clear_user_limits clear_vhost_limits close_all_user_connections decode
    enable_feature_flag encode environment erlang_cookie_hash erlang_version force_boot
    force_gc is_booting is_running list_ciphers list_feature_flags list_global_parameters
    list_hashes list_parameters list_topic_permissions list_unresponsive_queues list_user_limits
    list_user_topic_permissions list_vhost_limits listeners log_location log_tail maybe_stuck
    memory_breakdown node_health_check observer report restart_vhost resume_listeners rotate_logs
    runtime_thread_stats server_version set_disk_free_limit set_global_parameter set_log_level
    set_parameter set_topic_permissions set_user_limits set_vhost_limits set_vhost_tags
    set_vm_memory_high_watermark suspend_listeners tls_versions trace_off trace_on wait
    """,
    "a command of a later RabbitMQ version": """
    check_if_any_deprecated_features_are_used check_if_metadata_store_is_initialized
    disable_vhost_deletion_protection enable_vhost_deletion_protection hash_password
    list_deprecated_features list_policies_that_match metadata_store_status update_vhost_metadata
    """,
    "a command of a RabbitMQ plugin": """
    add_super_stream delete_shovel federation_status list_amqp10_connections list_mqtt_connections
    list_stomp_connections list_stream_connections list_stream_consumers list_stream_publishers
    restart_federation_link restart_shovel shovel_status
    """,
    "a tool of RabbitMQ": "rabbitmq-server rabbitmq-streams rabbitmq-upgrade",
  ]

  private static let exchangePlugins = [
    "x-consistent-hash": "rabbitmq_consistent_hash_exchange", "x-modulus-hash": "rabbitmq_sharding",
    "x-random": "rabbitmq_random_exchange", "x-recent-history": "rabbitmq_recent_history_exchange",
    "x-jms-topic": "rabbitmq_jms_topic_exchange",
    "x-message-deduplication": "rabbitmq_message_deduplication",
  ]

  private static func sentence(_ name: String, is origin: String) -> String {
    let version =
      origin.contains("later") || origin.hasSuffix("4") ? "follows RabbitMQ 3.10 and " : ""
    return "\(name) is \(origin). Loupe \(version)does not implement it."
  }

  /// - Returns: nil if RabbitMQ does not have the command either.
  static func refusal(ofCommand name: String) -> EngineError? {
    commands.first { $0.value.split(whereSeparator: \.isWhitespace).contains(name[...]) }
      .map { EngineError("unsupported", .unsupported, sentence(name, is: $0.key)) }
  }

  static func hint(exchangeType type: String) -> String? {
    if type == "x-local-random" { return sentence(type, is: "an exchange type of RabbitMQ 4") }
    return exchangePlugins[type].map { sentence(type, is: "an exchange type of the plugin \($0)") }
  }

  static func hint(policyKey key: String) -> String? {
    ["consumer-timeout", "target-group-size", "stream-filter-size-bytes"].contains(key)
      ? sentence(key, is: "a policy key of a later RabbitMQ version") : nil
  }
}
