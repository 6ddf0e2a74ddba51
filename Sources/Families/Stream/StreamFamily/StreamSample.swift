import Samples

/// Writes each sample data set as a topic of events, keyed by customer, author or room.
struct StreamSample: SampleWriter {
  private func script(
    _ topic: String, _ records: [(key: String, value: String)], _ contents: String
  ) -> SampleScript {
    SampleScript(
      statements: ["topic create \(topic) partitions=3"]
        + records.map { "produce \(topic) key=\($0.key) \($0.value)" },
      contents: contents, exampleQuery: "consume \(topic) from=beginning max=3")
  }

  func script(for shop: Shop) -> SampleScript {
    script(
      "orders",
      shop.orders.map { order in
        (
          shop.customers[order.customer - 1].name,
          "{\"order\": \(order.id), \"day\": \"\(order.day.text)\", "
            + "\"total\": \(money(shop.totalCents(of: order)))}"
        )
      }, "\(shop.orders.count) orders as events")
  }

  func script(for social: Social) -> SampleScript {
    script(
      "posts",
      social.posts.map {
        ($0.author, "{\"post\": \($0.id), \"text\": \"\($0.text)\", \"likes\": \($0.likes.count)}")
      }, "\(social.posts.count) posts as events")
  }

  func script(for sensors: Sensors) -> SampleScript {
    let hourly = sensors.readings.filter { $0.at.minute % 60 == 0 }
    return script(
      "readings",
      hourly.map {
        (
          Sensors.rooms[$0.sensor - 1],
          "{\"at\": \"\($0.at.text)\", \"temperature\": \(tenths($0.temperature))}"
        )
      }, "\(hourly.count) readings as events")
  }

  func script(for chat: Chat) -> SampleScript {
    script(
      "messages",
      chat.messages.map { ($0.room, "{\"author\": \"\($0.author)\", \"text\": \"\($0.text)\"}") },
      "\(chat.messages.count) messages as events")
  }
}
