import DocumentFamily
import ServerKit
import Testing

/// Tests authentication at the server, using the `\connect` client.
struct LoginTests {
  @Test(arguments: [
    ("ann:s%C3%A9same@db/test", true), ("ann:s%C3%A9same@db/test?authMechanism=SCRAM-SHA-1", true),
    ("ann:sesame@db/test", false), ("ann:s%C3%A9same@db/admin", false),
    ("bob:s%C3%A9same@db/test", false),
  ])
  func `a login needs a user of that database and its password`(address: String, isRight: Bool) {
    let prompt = ConnectedPrompt([documentFamily])
    _ = prompt.reply("(at the server) db.createUser({user: 'ann', pwd: 'sésame', roles: []})")
    let reply = prompt.reply("\\connect mongodb://\(address)")
    #expect(reply.contains("Authentication failed") == !isRight, "\(reply)")
    let status = prompt.reply("db.runCommand({connectionStatus: 1}).authInfo.authenticatedUsers")
    #expect(status.contains(#""user": "ann""#) == isRight, "\(status)")
  }
}
