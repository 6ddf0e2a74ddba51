import EngineAPI

package let queueNames = FamilyNames(
  "queue", aliases: ["rabbitmq", "rabbit", "amqp"],
  fileExtensions: ["amqp", "rabbitmq"], schemes: ["amqp", "amqps"])
