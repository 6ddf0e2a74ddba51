from django.db import models


class Voucher(models.Model):
    used = models.BooleanField(default=False)


class Order(models.Model):
    shipped = models.BooleanField(default=False)
