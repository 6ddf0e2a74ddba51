import AMQPWire
import EngineAPI
import EngineHost
import QueueFamily
import Server
import ServerKit
import Testing
import Topologies

@testable import Workbench

/// Tests of the management HTTP API. The expected statuses, and the values of fields that RabbitMQ
/// also has, come from RabbitMQ 3.10.8.
struct QueueManagementTests {
  private let harness = Harness([queueFamily])
  private static let fetch = #"{"count":5,"ackmode":"ack_requeue_true","encoding":"auto"}"#

  /// Sends a request such as `PUT /queues/v/q {}` on a new connection, and returns the whole
  /// response.
  private func response(
    _ line: String, as login: String? = "guest:guest", type: String = "application/json",
    header: String = "Accept: */*"
  ) -> String {
    let words = line.split(separator: " ", maxSplits: 2)
    let body = words.count > 2 ? String(words[2]) : ""
    var head = [
      "\(words[0]) /api\(words[1]) HTTP/1.1", "Content-Type: \(type)", header,
      "Content-Length: \(body.utf8.count)",
    ]
    if let login { head.append("Authorization: Basic " + Base64.text(of: Array(login.utf8))) }
    harness.connections.open(
      1, managementService.service, address: "", serverAddress: "127.0.0.1:1")
    defer { harness.disconnect(1) }
    return harness.send(head.joined(separator: "\r\n") + "\r\n\r\n" + body, from: 1)
  }

  /// Sends requests in order. Each expectation is a status, and optionally a part of the response.
  private func check(as login: String = "guest:guest", _ steps: KeyValuePairs<String, String>) {
    for (line, expected) in steps {
      let (text, part) = (response(line, as: login), String(expected.dropFirst(4)))
      #expect(text.hasPrefix("HTTP/1.1 " + expected.prefix(3)), "\(line): \(text)")
      #expect(part.isEmpty || text.firstRange(of: part) != nil, "\(line): \(text)")
    }
  }

  private static func publish(to exchange: String = "amq.default", properties: String = "{}")
    -> String
  {
    "POST /exchanges/%2F/\(exchange)/publish "
      + #"{"routing_key":"q","payload":"/w==","payload_encoding":"base64","properties":\#(properties)}"#
  }

  @Test func `queues and exchanges are declared, listed and deleted`() {
    check([
      #"PUT /queues/%2F/q {"durable":true,"arguments":{"x-max-length":5}}"#: "201",
      #"PUT /queues/%2F/q {"durable":"true","arguments":{"x-max-length":5}}"#: "204",
      "PUT /queues/%2F/q {}": #"400 "reason":"inequivalent arg 'durable' for queue 'q'"#,
      "PUT /queues/no/q": "404 vhost_not_found", "PUT /queues/%2F/b {": "400 not_json",
      "PUT /queues/%2F/amq.x": "401 Access refused.", "PUT /queues/%2F/E": "201",
      #"PUT /queues/%2F/b {"exclusive":true}"#: "400", "GET /queues/%2F/b": "404",
      "GET /queues?columns=name,arguments.x-max-length&sort=name&sort_reverse=true":
        #"200 [{"name":"q","arguments":{"x-max-length":5}},{"name":"E","arguments":{}}]"#,
      "GET /queues?page=1&name=e&columns=name":
        #"200 "items":[{"name":"E"}],"page":1,"page_count":1,"page_size":100,"total_count":2"#,
      "GET /queues?page=9223372036854775807&page_size=500": "400 page_out_of_range",
      "GET /queues?lengths_age=60": "400", #"PUT /exchanges/%2F/x {"type":"no"}"#: "400",
      #"PUT /exchanges/%2F/x {"type":"topic"}"#: "201",
      "GET /overview?columns=object_totals":
        #"200 {"channels":0,"connections":0,"consumers":0,"exchanges":8,"queues":2}"#,
      "DELETE /exchanges/%2F/amq.topic": "401", "DELETE /exchanges/%2F/x": "204",
      "DELETE /queues/%2F/q": "204", "DELETE /queues/%2F/q": "404 Object Not Found",
      "POST /overview": "405 allow: HEAD, GET, OPTIONS",
    ])
  }

  @Test func `a binding is addressed by its properties key`() {
    let path = "/bindings/%2F/e/amq.topic/q/q"
    check([
      "PUT /queues/%2F/q": "201", "POST \(path) {}": "201 location: q/~",
      #"POST \#(path) {"routing_key":"a.#/~ é_"}"#: "201 q/a.%2523%252F%257E%2B%25C3%25A9_",
      "DELETE \(path)/a.%2523%252F%257E%2B%25C3%25A9_": "204",
      #"POST \#(path) {"routing_key":"k","arguments":{"a":1}}"#: "201 location: q/k~",
      "DELETE \(path)/k": "404",
      "GET /queues/%2F/q/bindings?columns=routing_key":
        #"200 [{"routing_key":"q"},{"routing_key":""},{"routing_key":"k"}]"#,
      "DELETE \(path)/~": "204", "DELETE \(path)/~": "404",
      "POST /bindings/%2F/e/amq.topic/q/no": "404 no queue 'no' in vhost '/'",
      "POST /bindings/%2F/e/amq.default/q/q": "401",
    ])
  }

  @Test(arguments: [false, true])
  func `messages are published and fetched`(inCluster: Bool) throws {
    if inCluster { try harness.workbench.replicate(0, on: Topology(parsing: ["cluster"])) }
    check([
      #"PUT /queues/%2F/q {"arguments":{"x-max-length":1,"x-overflow":"reject-publish"}}"#: "201",
      Self.publish(properties: #"{"headers":{"a":1},"unknown":1}"#): #"200 {"routed":true}"#,
      Self.publish(): "400 Check queue limits",
      Self.publish(to: "amq.topic"): #"200 {"routed":false}"#,
      Self.publish(to: "no"): "400 404 NOT_FOUND - no exchange 'no'",
      "POST /queues/%2F/q/get \(Self.fetch)":
        #"200 "properties":{"headers":{"a":1}},"payload":"/w==","payload_encoding":"base64""#,
      "POST /queues/%2F/q/get {}": "400 [{key_missing,ackmode},{key_missing,count}",
      "DELETE /queues/%2F/q?if-empty=true": "400 not empty",
      #"POST /queues/%2F/q/get {"count":"1","ackmode":"ack_requeue_false","encoding":"auto"}"#:
        #"200 "redelivered":true"#,
      "POST /queues/%2F/q/get \(Self.fetch)": "200 []", "GET /aliveness-test/%2F": "200 ok",
    ])
  }

  @Test func `tags and permissions limit a user`() {
    check([
      "PUT /vhosts/v": "201", "PUT /queues/v/q": "201", "PUT /queues/%2F/hidden": "201",
      #"PUT /users/m {"password":"p","tags":"management"}"#: "201",
      #"PUT /users/n {"password":"p","tags":""}"#: "201",
      #"PUT /permissions/v/m {"configure":"^m","write":"","read":""}"#: "201",
    ])
    check(as: "n:p", ["GET /whoami": "401 Not management user"])
    check(as: "m:x", ["GET /whoami": "401 Login failed"])
    check(
      as: "m:p",
      [
        "GET /queues?columns=name": #"200 [{"name":"q"}]"#, "GET /queues/%2F/hidden": "401",
        "PUT /queues/v/mine": "201", "DELETE /queues/v/q": "401", "GET /users": "401",
        "POST /queues/v/q/get \(Self.fetch)": "401", "GET /definitions/v": "401",
        "GET /nodes": "401", #"PUT /policies/v/p {"pattern":"q","definition":{}}"#: "401",
      ])
  }

  @Test func `a request needs credentials and passes the browser guard`() {
    #expect(response("PUT /vhosts/a", as: nil).hasPrefix("HTTP/1.1 401"))
    #expect(response("PUT /vhosts/a {}", type: "text/plain").hasPrefix("HTTP/1.1 406"))
    for header in ["Origin: http://shop.example", "Host: shop.example"] {
      #expect(response("PUT /vhosts/a", header: header).hasPrefix("HTTP/1.1 403"))
    }
    check(["GET /vhosts/a": "404"])
  }

  @Test func `definitions move between virtual hosts`() throws {
    check([
      "PUT /vhosts/v": "201", "PUT /queues/%2F/q": "201",
      "POST /bindings/%2F/e/amq.topic/q/q": "201",
      #"PUT /policies/%2F/p {"pattern":"q","definition":{"max-length":1}}"#: "201",
    ])
    let file = try #require(response("GET /definitions/%2F").split(separator: "\r\n").last)
    check([
      "POST /definitions/v \(file)": "204", "GET /definitions/v": "200 \(file)",
      "GET /queues/v/q?columns=policy": #"200 {"policy":"p"}"#, "POST /definitions {}": "204",
      #"POST /definitions {"queues":{}}"#: "400",
      #"POST /definitions {"parameters":[{"component":"shovel","name":"s"}]}"#: "400 shovel s",
    ])
  }

  @Test func `definitions keep values that are written in another form`() {
    let policy = #"{"name":"p","pattern":"q","priority":"5","definition":{"max-length":1}}"#
    check([
      #"PUT /users/u {"password":"p","tags":"management, administrator"}"#: "201",
      "GET /users/u": #"200 ["management","administrator"]"#,
      #"POST /definitions {"vhosts":[{"name":"v","description":"d","tags":["t"]}]}"#: "204",
      "GET /vhosts/v": #"200 "description":"d","tags":["t"]"#,
      #"POST /definitions {"queues":[{"name":"q","durable":"true"}]}"#: "204",
      "GET /queues/%2F/q": #"200 "durable":true"#,
      #"POST /definitions {"policies":[\#(policy)]}"#: "204",
      "GET /policies/%2F/p": #"200 "priority":5"#,
    ])
  }

  @Test func `a PUT replaces the description of a virtual host`() {
    check([
      #"PUT /vhosts/v {"description":"d"}"#: "201",
      "GET /vhosts/v?columns=description": #"200 {"description":"d"}"#,
      "PUT /vhosts/v {}": "204", "GET /vhosts/v": #"200 "description":"","#,
    ])
  }

  @Test func `a virtual host's default queue type applies to durable queues`() throws {
    let file =
      #"{"vhosts":[{"name":"/","metadata":{"default_queue_type":"quorum"}}],"#
      + #""queues":[{"name":"imported","durable":true}]}"#
    check([
      "POST /definitions \(file)": "204", #"PUT /vhosts/%2F {"defaultqueuetype":"stream"}"#: "204",
      "GET /vhosts/%2F?columns=default_queue_type": #"200 {"default_queue_type":"stream"}"#,
    ])
    _ = try harness.workbench.time.undo(in: 0)
    try harness.workbench.engines.host(0).crash()
    check([
      "PUT /vhosts/%2F {}": "204", "GET /definitions": #"200 "default_queue_type":"quorum""#,
      #"PUT /queues/%2F/q {"durable":true}"#: "201", "GET /queues/%2F/q": #"200 "type":"quorum""#,
      #"PUT /queues/%2F/imported {"durable":true}"#: "204",
      "GET /queues/%2F/imported": #"200 "type":"classic""#,
      #"PUT /vhosts/v {"default_queue_type":"lazy"}"#: "400 invalid_queue_type",
      "GET /vhosts/v": "404", #"PUT /vhosts/v {"default_queue_type":"undefined"}"#: "201",
    ])
  }

  @Test func `policy names are compared bytewise`() {
    let body = #"{"pattern":"x","definition":{"max-length":1}}"#
    let (composed, decomposed) = ("/policies/%2F/caf%C3%A9", "/policies/%2F/cafe%CC%81")
    check([
      "PUT \(composed) \(body)": "201", "PUT \(decomposed) \(body)": "201",
      "DELETE \(composed)": "204", "GET \(composed)": "404", "GET \(decomposed)": "200",
    ])
  }

  @Test func `writes are undone one at a time, and survive a crash`() throws {
    let count = "GET /queues/%2F/q?columns=messages"
    check([#"PUT /queues/%2F/q {"durable":true}"#: "201"])
    for _ in 0..<2 { check([Self.publish(properties: #"{"delivery_mode":2}"#): "200"]) }
    check([count: #"200 {"messages":2}"#])
    _ = try harness.workbench.time.undo(in: 0)
    check([count: #"200 {"messages":1}"#])
    try harness.workbench.engines.host(0).crash()
    check([count: #"200 {"messages":1}"#])
  }
}
