import EngineAPI

package let queueNames = FamilyNames(
  "queue", aliases: ["rabbitmq", "rabbit", "amqp"],
  fileExtensions: ["amqp", "rabbitmq"], schemes: ["amqp", "amqps"])

/// The version that the AMQP handshake, the management API and `rabbitmqctl` report.
package let rabbitMQVersion = "3.10.8"
