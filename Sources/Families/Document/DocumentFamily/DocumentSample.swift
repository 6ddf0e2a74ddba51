import Samples

/// The sample data as collections. Data that is read together is embedded in one document.
struct DocumentSample: SampleWriter {
  private func quoted(_ text: String) -> String { "\"\(text)\"" }

  private func list(_ items: [String]) -> String { "[" + items.joined(separator: ", ") + "]" }

  /// One `insertMany` for a whole collection. The fixed `_id`s prevent loading the sample twice.
  private func insert(_ documents: [String], into collection: String) -> String {
    "db.\(collection).insertMany([\n  " + documents.joined(separator: ",\n  ") + "\n])"
  }

  func script(for shop: Shop) -> SampleScript {
    let customers = shop.customers.map {
      "{_id: \($0.id), name: \(quoted($0.name)), city: \(quoted($0.city)), "
        + "joined: ISODate(\(quoted($0.joined.text)))}"
    }
    let products = shop.products.map {
      "{_id: \($0.id), name: \(quoted($0.name)), category: \(quoted($0.category)), "
        + "price: NumberDecimal(\(quoted(money($0.priceCents)))), stock: \($0.stock)}"
    }
    let orders = shop.orders.map { order in
      let items = order.items.map { item in
        let product = shop.products[item.product - 1]
        return "{product: \(quoted(product.name)), quantity: \(item.quantity), "
          + "price: NumberDecimal(\(quoted(money(product.priceCents))))}"
      }
      return "{_id: \(order.id), customer: \(quoted(shop.customers[order.customer - 1].name)), "
        + "day: ISODate(\(quoted(order.day.text))), status: \(quoted(order.status)), "
        + "items: \(list(items))}"
    }
    return SampleScript(
      statements: [
        insert(customers, into: "customers"), insert(products, into: "products"),
        insert(orders, into: "orders"),
      ], contents: shop.contents,
      exampleQuery: "db.orders.find({\"items.product\": \"Tent\"}, {customer: 1, day: 1})")
  }

  func script(for social: Social) -> SampleScript {
    let people = social.people.map { person in
      let follows = social.follows.filter { $0.follower == person.name }.map { quoted($0.followed) }
      return "{_id: \(quoted(person.name)), city: \(quoted(person.city)), born: \(person.born), "
        + "follows: \(list(follows))}"
    }
    let posts = social.posts.map {
      "{_id: \($0.id), author: \(quoted($0.author)), at: new Date(\($0.at.milliseconds)), "
        + "text: \(quoted($0.text)), likes: \(list($0.likes.map(quoted)))}"
    }
    return SampleScript(
      statements: [insert(people, into: "people"), insert(posts, into: "posts")],
      contents: social.contents, exampleQuery: "db.people.find({follows: \"Ada\"}, {city: 1})")
  }

  func script(for sensors: Sensors) -> SampleScript {
    let readings = sensors.readings.enumerated().map { index, reading in
      "{_id: \(index + 1), room: \(quoted(Sensors.rooms[reading.sensor - 1])), "
        + "at: new Date(\(reading.at.milliseconds)), temperature: \(tenths(reading.temperature)), "
        + "humidity: \(reading.humidity)}"
    }
    return SampleScript(
      statements: [insert(readings, into: "readings")], contents: sensors.contents,
      exampleQuery:
        "db.readings.aggregate([{$group: {_id: \"$room\", warmest: {$max: \"$temperature\"}}}])")
  }

  func script(for chat: Chat) -> SampleScript {
    let rooms = chat.rooms.map {
      "{_id: \(quoted($0.name)), members: \(list($0.members.map(quoted)))}"
    }
    let messages = chat.messages.map {
      "{_id: \($0.id), room: \(quoted($0.room)), author: \(quoted($0.author)), "
        + "at: new Date(\($0.at.milliseconds)), text: \(quoted($0.text))}"
    }
    return SampleScript(
      statements: [insert(rooms, into: "rooms"), insert(messages, into: "messages")],
      contents: chat.contents,
      exampleQuery:
        "db.messages.find({room: \"general\"}, {author: 1, text: 1}).sort({at: -1}).limit(3)")
  }
}
