import Samples

/// Generates sample data: a topic exchange that routes each kind of job to its own queue.
/// They are quorum queues, so that a cluster replicates them.
struct QueueSample: SampleWriter {
  /// - Parameter queues: each queue's name and binding pattern.
  private func script(
    _ exchange: String, _ queues: [(name: String, pattern: String)],
    _ messages: [(key: String, body: String)], _ contents: String
  ) -> SampleScript {
    var lines = ["exchange.declare \(exchange) type=topic durable"]
    for queue in queues {
      lines.append("queue.declare \(queue.name) durable x-queue-type=quorum")
      lines.append("queue.bind \(queue.name) \(exchange) routing_key=\(queue.pattern)")
    }
    for message in messages {
      lines.append(
        "basic.publish \(message.body) exchange=\(exchange) routing_key=\(message.key) "
          + "delivery_mode=2"
      )
    }
    return SampleScript(
      probe: "rabbitmqadmin get queue=\(queues[0].name) count=0", statements: lines,
      contents: contents,
      exampleQuery: "peek \(queues[0].name) count=3")
  }

  func script(for shop: Shop) -> SampleScript {
    script(
      "shop",
      [("parcels", "order.delivered"), ("refunds", "order.returned"), ("audit", "order.#")],
      shop.orders.map {
        (
          "order.\($0.status)",
          "'{\"order\": \($0.id), \"total\": \(money(shop.totalCents(of: $0)))}'"
        )
      }, "3 queues, \(shop.orders.count) orders")
  }

  func script(for social: Social) -> SampleScript {
    script(
      "social", [("notifications", "post.*"), ("moderation", "post.liked")],
      social.posts.map {
        (
          $0.likes.count > 3 ? "post.liked" : "post.new",
          "'{\"post\": \($0.id), \"author\": \"\($0.author)\"}'"
        )
      }, "2 queues, \(social.posts.count) posts")
  }

  func script(for sensors: Sensors) -> SampleScript {
    let hourly = sensors.readings.filter { $0.at.minute % 60 == 0 }
    return script(
      "sensors", [("attic", "room.attic"), ("rooms", "room.*")],
      hourly.map { ("room.\(Sensors.rooms[$0.sensor - 1])", "'\(tenths($0.temperature))'") },
      "2 queues, \(hourly.count) readings")
  }

  func script(for chat: Chat) -> SampleScript {
    script(
      "chat", [("general", "general"), ("archive", "#")],
      chat.messages.map { ($0.room, "\"\($0.author): \($0.text)\"") },
      "2 queues, \(chat.messages.count) messages")
  }
}
