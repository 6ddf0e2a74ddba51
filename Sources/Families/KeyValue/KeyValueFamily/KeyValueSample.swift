import Samples

/// Writes sample data as Redis keys: a hash per entity, plus sets, lists, sorted sets and streams
/// for other access patterns.
struct KeyValueSample: SampleWriter {
  private func quoted(_ text: String) -> String { "\"\(text)\"" }

  func script(for shop: Shop) -> SampleScript {
    var lines = shop.customers.map {
      "HSET shop:customer:\($0.id) name \($0.name) city \($0.city) joined \($0.joined.text)"
    }
    for product in shop.products {
      lines.append(
        "HSET shop:product:\(product.id) name \(product.name) price \(money(product.priceCents)) "
          + "stock \(product.stock)")
      lines.append("SADD shop:category:\(product.category) \(product.id)")
    }
    for order in shop.orders {
      let items = order.items.map { "\($0.product) \($0.quantity)" }.joined(separator: " ")
      lines.append(
        "HSET shop:order:\(order.id) customer \(order.customer) day \(order.day.text) "
          + "status \(order.status)")
      lines.append("HSET shop:order:\(order.id):items \(items)")
      lines.append("LPUSH shop:customer:\(order.customer):orders \(order.id)")
      for item in order.items { lines.append("ZINCRBY shop:sold \(item.quantity) \(item.product)") }
    }
    return SampleScript(
      probe: "EXISTS shop:sold", statements: lines, contents: shop.contents,
      exampleQuery: "ZRANGE shop:sold 0 2 REV WITHSCORES")
  }

  func script(for social: Social) -> SampleScript {
    var lines = social.people.map {
      "HSET social:person:\($0.name) city \($0.city) born \($0.born)"
    }
    for follow in social.follows {
      lines.append("SADD social:follows:\(follow.follower) \(follow.followed)")
      lines.append("SADD social:followers:\(follow.followed) \(follow.follower)")
    }
    for post in social.posts {
      lines.append("HSET social:post:\(post.id) author \(post.author) text \(quoted(post.text))")
      lines.append("ZADD social:posts \(post.at.milliseconds) \(post.id)")
      lines.append("ZADD social:liked \(post.likes.count) \(post.id)")
    }
    return SampleScript(
      probe: "EXISTS social:posts", statements: lines, contents: social.contents,
      exampleQuery: "SMEMBERS social:followers:Ada")
  }

  func script(for sensors: Sensors) -> SampleScript {
    let lines = sensors.readings.map { reading in
      "XADD sensors:\(Sensors.rooms[reading.sensor - 1]) \(reading.at.milliseconds)-0 "
        + "temperature \(tenths(reading.temperature)) humidity \(reading.humidity)"
    }
    return SampleScript(
      probe: "EXISTS sensors:attic", statements: lines, contents: sensors.contents,
      exampleQuery: "XREVRANGE sensors:attic + - COUNT 2")
  }

  func script(for chat: Chat) -> SampleScript {
    let members = chat.rooms.map {
      "SADD chat:\($0.name):members \($0.members.joined(separator: " "))"
    }
    let messages = chat.messages.map {
      "XADD chat:\($0.room) \($0.at.milliseconds)-0 author \($0.author) text \(quoted($0.text))"
    }
    return SampleScript(
      probe: "EXISTS chat:general", statements: members + messages, contents: chat.contents,
      exampleQuery: "XREVRANGE chat:general + - COUNT 3")
  }
}
