import EngineAPI

/// The requests of a Kafka 3.7 broker that Loupe does not implement. They are not advertised, and
/// a client that sends one anyway gets `UNSUPPORTED_VERSION` in that request's response format.
enum UnsupportedMessages {
  private static let status = "throttle:i4 error:i2 message:s?"

  static let all = [
    message(
      27, "WriteTxnMarkers", last: 1, flexible: 1,
      """
      markers:[producer:i8 epoch:i2 committed:b topics:[name:s partitions:[i4]]
        coordinator_epoch:i4]
      """, "markers:[producer:i8 topics:[name:s partitions:[partition:i4 error:i2]]]"),
    message(
      49, "AlterClientQuotas", last: 1, flexible: 1,
      "entries:[entity:[type:s name:s?] changes:[key:s value:i8 remove:b]] is_trial:b",
      "throttle:i4 entries:[error:i2 message:s? entity:[type:s name:s?]]"),
    DriverMessage(
      number: 51, name: "AlterUserScramCredentials", versions: 0...0, flexibleVersion: 0,
      isUsuallyReadOnly: true, availability: .never,
      request: WireSchema(
        """
        deletions:[name:s mechanism:i1]
        upsertions:[name:s mechanism:i1 iterations:i4 salt:d password:d]
        """), response: WireSchema("throttle:i4 users:[name:s error:i2 message:s?]"),
      run: { (call) throws(EngineError) in
        let users = call.request.list("deletions") + call.request.list("upsertions")
        let names = Set(users.compactMap(\.name)).sorted()
        return ["users": .array(names.map { ["name": .text($0), "error": 35] })]
      }),
    message(
      57, "UpdateFeatures", last: 1,
      "timeout:i4 features:[name:s level:i2 type:i1] is_trial:b@1",
      "\(status) features:[name:s error:i2 message:s?]"),
    message(64, "UnregisterBroker", "node:i4", status),
    message(
      68, "ConsumerGroupHeartbeat",
      """
      group:s member:s epoch:i4 instance:s? rack:s? rebalance_timeout:i4 names:[s]? assignor:s?
      owned:[id:u partitions:[i4]]?
      """, "\(status) member:s? epoch:i4 interval:i4 has_assignment:i1=-1"),
    message(
      69, "ConsumerGroupDescribe", "groups:[s] includes_operations:b",
      """
      throttle:i4 groups:[error:i2 message:s? group:s state:s epoch:i4 assignment_epoch:i4
        assignor:s members:[s] operations:i4=-2147483648]
      """),
    message(
      71, "GetTelemetrySubscriptions", "instance:u",
      """
      throttle:i4 error:i2 instance:u subscription:i4 codecs:[i1] interval:i4 max_bytes:i4
      is_delta:b metrics:[s]
      """),
    message(
      72, "PushTelemetry", "instance:u subscription:i4 is_last:b codec:i1 metrics:d",
      "throttle:i4 error:i2"),
    message(74, "ListClientMetricsResources", "", "throttle:i4 error:i2 resources:[name:s]"),
  ]

  private static func message(
    _ number: Int16, _ name: String, last: Int = 0, flexible: Int = 0, _ request: String,
    _ response: String
  ) -> DriverMessage {
    DriverMessage(
      number: number, name: name, versions: 0...last, flexibleVersion: flexible,
      isUsuallyReadOnly: true,
      availability: .never, request: WireSchema(request), response: WireSchema(response),
      run: { (_) throws(EngineError) in throw .unsupportedVersion("\(name) is not supported") })
  }
}
