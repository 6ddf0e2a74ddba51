import EngineAPI

/// The authentication, ACL and quota requests. They behave as on a broker with a plaintext
/// listener, no authorizer, no users and no quotas.
enum SecurityMessages {
  /// The only SASL mechanism. It accepts any password.
  static let mechanism = "PLAIN"

  private static let acl = "type:i1 name:s? pattern:i1@1 principal:s? host:s? operation:i1 allow:i1"
  private static let principals = "[type:s name:s]"
  private static let token = """
    type:s name:s requester_type:s@3 requester_name:s@3 issue_time:i8 expiry_time:i8 max_time:i8
    token:s hmac:d
    """

  static let all = [
    DriverMessage(
      number: 17, name: "SaslHandshake", versions: 0...1, isUsuallyReadOnly: true,
      request: WireSchema("mechanism:s"), response: WireSchema("error:i2 mechanisms:[s]"),
      run: { (call) throws(EngineError) in
        [
          "error": call.request.text("mechanism") == mechanism ? 0 : 33,
          "mechanisms": [.text(mechanism)],
        ]
      }),
    DriverMessage(
      number: 36, name: "SaslAuthenticate", versions: 0...2, flexibleVersion: 2,
      isUsuallyReadOnly: true,
      request: WireSchema("token:d"),
      response: WireSchema("error:i2 message:s? token:d lifetime:i8@1"),
      run: { (_) throws(EngineError) in ["token": .bytes([])] }),
    aclMessage(29, "DescribeAcls", acl, "error:i2 message:s? resources:[s]"),
    aclMessage(30, "CreateAcls", "acls:[\(acl)]", "acls:[error:i2 message:s?]"),
    aclMessage(31, "DeleteAcls", "acls:[\(acl)]", "acls:[error:i2 message:s? matches:[s]]"),
    tokenMessage(
      38, "CreateDelegationToken", 3,
      "owner_type:s?@3 owner_name:s?@3 renewers:\(principals) lifetime:i8", token),
    tokenMessage(39, "RenewDelegationToken", 2, "hmac:d period:i8", "expiry_time:i8"),
    tokenMessage(40, "ExpireDelegationToken", 2, "hmac:d period:i8", "expiry_time:i8"),
    tokenMessage(41, "DescribeDelegationToken", 3, "owners:\(principals)?", "tokens:[s]"),
    DriverMessage(
      number: 48, name: "DescribeClientQuotas", versions: 0...1, flexibleVersion: 1,
      isUsuallyReadOnly: true,
      request: WireSchema("components:[type:s match_type:i1 match:s?] strict:b"),
      response: WireSchema("throttle:i4 error:i2 message:s? entries:[s]"),
      run: { (_) throws(EngineError) in [:] }),
    DriverMessage(
      number: 50, name: "DescribeUserScramCredentials", versions: 0...0, flexibleVersion: 0,
      isUsuallyReadOnly: true, request: WireSchema("users:[name:s]?"),
      response: WireSchema(
        "throttle:i4 error:i2 message:s? users:[name:s error:i2 message:s? credentials:[s]]"),
      run: { (call) throws(EngineError) in
        [
          "users": call.forEach("users") { (user) throws(EngineError) in
            throw .kafka(
              "ResourceNotFoundException", .reference,
              "Attempt to describe a user credential that does not exist: \(user.text("name"))")
          }
        ]
      }),
  ]

  private static func aclMessage(
    _ number: Int16, _ name: String, _ request: String, _ response: String
  ) -> DriverMessage {
    DriverMessage(
      number: number, name: name, versions: 0...3, flexibleVersion: 2, isUsuallyReadOnly: true,
      request: WireSchema(request), response: WireSchema("throttle:i4 " + response),
      run: { (call) throws(EngineError) in
        let acls = call.forEach("acls") { (_) throws(EngineError) in throw .securityDisabled }
        return .message(
          .document(DriverError.fields(of: .securityDisabled) + [.init("acls", acls)]))
      })
  }

  private static func tokenMessage(
    _ number: Int16, _ name: String, _ lastVersion: Int, _ request: String, _ response: String
  ) -> DriverMessage {
    DriverMessage(
      number: number, name: name, versions: 0...lastVersion, flexibleVersion: 2,
      isUsuallyReadOnly: true,
      request: WireSchema(request), response: WireSchema("error:i2 \(response) throttle:i4"),
      run: { (_) throws(EngineError) in
        throw .kafka(
          "UnsupportedByAuthenticationException", .unsupported,
          "Delegation token requests are not allowed on PLAINTEXT channels")
      })
  }
}
